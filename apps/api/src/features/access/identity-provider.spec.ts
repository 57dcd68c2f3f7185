import { describe, expect, it } from '@jest/globals';
import { groupsIn, nameIn } from './identity-provider.js';

describe('groupsIn', () => {
  it.each([
    [{ groups: ['staff', 'on-call'] }, 'groups', ['staff', 'on-call']],
    [{ groups: 'staff' }, 'groups', ['staff']],
    [{ realm_access: { roles: ['staff'] } }, 'realm_access.roles', ['staff']],
    [{ 'https://login.example/groups': ['staff'] }, 'https://login.example/groups', ['staff']],
    [{ groups: ['staff', 7, null] }, 'groups', ['staff']],
    [{ groups: [] }, 'groups', []],
    [{}, 'groups', null],
    [{ groups: { staff: true } }, 'groups', null],
    [{}, 'constructor.name', null],
  ])('reads %j by %s', (claims, path, groups) => {
    expect(groupsIn(claims, path)).toEqual(groups);
  });
});

describe('nameIn', () => {
  it('prefers readable names to the subject', () => {
    expect(nameIn({ email: 'ann@shop.example', name: 'Ann' }, '42')).toBe('ann@shop.example');
    expect(nameIn({ preferred_username: ' ' }, '42')).toBe('42');
    expect(nameIn({ preferred_username: ['ann'] }, '42')).toBe('42');
  });

  it('removes invisible characters and truncates long names', () => {
    expect(nameIn({ preferred_username: 'an\u202En\n' }, '42')).toBe('ann');
    expect(nameIn({ name: 'a'.repeat(500) }, '42')).toHaveLength(100);
    expect(nameIn({ name: `a${'😀'.repeat(500)}` }, '42')).toBe(`a${'😀'.repeat(99)}`);
  });
});
