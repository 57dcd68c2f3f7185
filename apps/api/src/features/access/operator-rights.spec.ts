import { describe, expect, it } from '@jest/globals';
import { patternMatches } from '@spool/contracts';
import { groupRoles } from '../../config/group-roles.js';
import { rightsOf } from './operator-rights.js';

const roles = groupRoles.parse(
  'staff=viewer; audit=viewer:*; on-call=operator; shop=operator:shop-*,mail; pay=operator:pay,mail; lab=admin:lab',
);
const grantsOf = (groups: string) =>
  [...roles].flatMap(([name, grant]) => (groups.includes(name) ? grant : []));
const byHand = (pattern: string) => ({ queuePatterns: [pattern], ownQueuePatterns: null });
const covers = (patterns: readonly string[], queue: string) =>
  patterns.some((one) => patternMatches(one, queue));

describe('The rights from groups', () => {
  it.each([
    ['staff on-call', '*', 'operator', '*'],
    ['staff on-call', 'hr', 'operator', 'hr'],
    ['staff shop', '*', 'operator', 'mail shop-*'],
    ['shop pay', 'hr', 'operator', 'mail pay shop-*'],
    ['on-call shop', '*', 'operator', '*'],
    ['on-call shop', 'hr', 'operator', 'hr mail shop-*'],
    ['on-call shop lab', '*', 'admin', 'lab'],
    ['audit', 'hr', 'viewer', '*'],
  ])('%s, with the own queues %s, are %s on %s', (groups, own, role, queues) => {
    expect(rightsOf(grantsOf(groups), byHand(own))).toMatchObject({ role, queuePatterns: queues.split(' ') });
  });

  it('are none without a group', () => {
    expect(rightsOf([])).toBeNull();
  });

  it.each(['*', 'hr'])('are those of single groups after any two mixes, with the own queues %s', (own) => {
    const mixes = Array.from({ length: 2 ** roles.size - 1 }, (_, index) =>
      [...roles.values()].filter((_grant, bit) => ((index + 1) >> bit) % 2 === 1),
    );
    const queues = ['shop-eu', 'mail', 'pay', 'lab', 'hr', 'other'];
    for (const earlier of mixes)
      for (const grants of mixes) {
        const rights = rightsOf(grants, rightsOf(earlier, byHand(own)) ?? undefined);
        const given = queues.filter((queue) =>
          grants.some((grant) => grant.role === rights?.role && covers(grant.queuePatterns ?? [own], queue)),
        );
        expect(queues.filter((queue) => covers(rights?.queuePatterns ?? [], queue))).toEqual(given);
      }
  });
});
