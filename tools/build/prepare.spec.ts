import { describe, expect, it } from '@jest/globals';
import { explainBuildFailure, isInstalled } from './prepare.ts';

describe('isInstalled', () => {
  const wanted = {
    packages: {
      '': {},
      'libs/client': { version: '0.1.0' },
      'node_modules/nx': { version: '24.0.6', integrity: 'sha512-a' },
      'node_modules/@spool/client': { link: true },
      'node_modules/@nx/nx-darwin-arm64': { version: '24.0.6', optional: true },
    },
  };
  const installed = {
    packages: {
      'node_modules/nx': { version: '24.0.6', integrity: 'sha512-a' },
      'node_modules/@spool/client': { link: true },
    },
  };

  it('does not require a package of another platform', () => {
    expect(isInstalled(wanted, installed)).toBe(true);
  });

  it('detects a missing package', () => {
    expect(isInstalled(wanted, { packages: { 'node_modules/@spool/client': { link: true } } })).toBe(false);
  });

  it('detects another version', () => {
    const older = { ...installed.packages, 'node_modules/nx': { version: '24.0.5', integrity: 'sha512-b' } };
    expect(isInstalled(wanted, { packages: older })).toBe(false);
  });
});

describe('explainBuildFailure', () => {
  it('names a .gitignore above the folder when Nx finds no files', () => {
    const crash = new Error(" NX   Cannot read properties of undefined (reading 'allWorkspaceFiles')");
    expect(String(explainBuildFailure(crash, '/spool'))).toMatch(/allWorkspaceFiles.*\.gitignore.*git init/s);
  });

  it('names a path that the bundler takes for a URL', () => {
    expect(String(explainBuildFailure(new Error('ENOENT'), '/c#/spool'))).toContain(
      'Rename the folder /c#/spool',
    );
  });

  it('leaves any other failure as it is', () => {
    const failure = new Error('Unexpected token');
    expect(explainBuildFailure(failure, '/spool')).toBe(failure);
  });
});
