/**
 * Describes the package `spool` in the format CycloneDX. The manifests cannot tell what is shipped: a bundle also takes in
 * development dependencies, and leaves out what nothing imports.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { Enums, Models, Serialize, SPDX, Spec } from '@cyclonedx/cyclonedx-library';

interface Identity {
  name?: string;
  version: string;
  license?: string;
  integrity?: string;
  os?: string[];
}

type LockedPackage = Identity &
  Partial<Record<'dependencies' | 'optionalDependencies', Record<string, string>>>;

/** The lockfile's entries by their place, such as `node_modules/zod`. */
type Packages = Record<string, LockedPackage>;

function lockedAt(packages: Packages, place: string) {
  const locked = packages[place];
  if (locked === undefined)
    throw new Error(`${place} is bundled, but is not in package-lock.json. Run npm ci.`);
  return { ...locked, name: locked.name ?? place.replace(/.*node_modules\//, '') };
}

/** The places in which Node finds the dependencies of a package. */
function dependenciesOf(packages: Packages, place: string) {
  const { dependencies, optionalDependencies } = lockedAt(packages, place);
  const folders = ['', ...place.split('/').map((_, index, parts) => parts.slice(0, index + 1).join('/'))];
  return Object.keys({ ...dependencies, ...optionalDependencies }).flatMap(
    (name) =>
      folders
        .map((folder) => path.join(folder, 'node_modules', name))
        .findLast((found) => found in packages) ?? [],
  );
}

function licenceOf(text: string) {
  if (/ (OR|AND|WITH) /.test(text)) return new Models.LicenseExpression(text);
  const Licence = SPDX.isSupportedSpdxId(text) ? Models.SpdxLicense : Models.NamedLicense;
  return new Licence(text);
}

function libraryNamed(fullName: string) {
  const library = new Models.Component(Enums.ComponentType.Library, path.basename(fullName));
  if (fullName.startsWith('@')) library.group = path.dirname(fullName);
  return library;
}

const purlOf = ({ name, version }: Identity & { name: string }) =>
  `pkg:npm/${name.replace('@', '%40')}@${encodeURIComponent(version)}`;

function componentOf(identity: Identity & { name: string }) {
  const { name, version, license, integrity, os } = identity;
  const component = libraryNamed(name);
  component.version = version;
  component.purl = purlOf(identity);
  component.bomRef.value = component.purl;
  component.scope = os === undefined ? Enums.ComponentScope.Required : Enums.ComponentScope.Optional;
  if (license !== undefined) component.licenses.add(licenceOf(license));
  const hash = /^sha512-(\S+)/.exec(integrity ?? '')?.[1];
  if (hash !== undefined)
    component.hashes.set(Enums.HashAlgorithm['SHA-512'], Buffer.from(hash, 'base64').toString('hex'));
  return component;
}

/**
 * Swagger UI comes as a bundle, and names its parts without their versions. They get no package URL, because one without
 * a version stands for all versions.
 */
function partsOfSwaggerUi(folder: string) {
  const names = readFileSync(path.join(folder, 'log.bundle-sizes.swagger-ui.txt'), 'utf8').match(
    /[@\w][\w./-]*(?=: )/g,
  );
  return [...new Set(names)].map((name) => {
    const part = libraryNamed(name);
    part.bomRef.value = `swagger-ui-dist/${name}`;
    return part;
  });
}

/** A UUID of version 8, so that the same packages give the same file. */
const serialNumberOf = (content: string) =>
  createHash('sha256')
    .update(content)
    .digest('hex')
    .replace(/^(.{8})(.{4})(.{3})(.{3})(.{12}).*/, 'urn:uuid:$1-$2-8$3-8$4-$5');

/**
 * @param root the repository
 * @param bundled the places of the packages that were bundled or copied
 * @returns JSON that lists them, and the packages that npm installs beside Spool
 */
export function billOfMaterials(root: string, bundled: readonly string[]): string {
  const { packages } = JSON.parse(readFileSync(path.join(root, 'package-lock.json'), 'utf8')) as {
    packages: Packages;
  };
  const installed = new Set(dependenciesOf(packages, ''));
  for (const place of installed) for (const next of dependenciesOf(packages, place)) installed.add(next);
  const places = new Set([...bundled, ...installed]);
  const purlAt = (place: string) => purlOf(lockedAt(packages, place));
  // One version of a package may be in several places.
  const components = new Map(
    [...places].map((place) => [purlAt(place), componentOf(lockedAt(packages, place))]),
  );

  // Spool has no package URL: the name `spool` in npm's registry is not this package.
  const { name, version, license = '' } = lockedAt(packages, '');
  const spool = new Models.Component(Enums.ComponentType.Application, name, { version, bomRef: name });
  spool.licenses.add(licenceOf(license));
  for (const place of places) {
    const component = components.get(purlAt(place));
    if (component === undefined) continue;
    spool.dependencies.add(component.bomRef);
    for (const needed of dependenciesOf(packages, place).flatMap(
      (next) => components.get(purlAt(next)) ?? [],
    ))
      component.dependencies.add(needed.bomRef);
    if (component.name === 'swagger-ui-dist')
      component.components = new Models.ComponentRepository(partsOfSwaggerUi(path.join(root, place)));
  }

  const bill = new Models.Bom({ components: new Models.ComponentRepository(components.values()) });
  bill.metadata.component = spool;
  const serializer = new Serialize.JsonSerializer(new Serialize.JSON.Normalize.Factory(Spec.Spec1dot6));
  const serialize = () => `${serializer.serialize(bill, { sortLists: true, space: 2 })}\n`;
  bill.serialNumber = serialNumberOf(serialize());
  return serialize();
}
