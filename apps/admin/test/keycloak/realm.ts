import { freshName } from '@spool/test-bed/support/spool.js';
import type { KeycloakServer } from './server.js';

export const password = 'a password at Keycloak';

export interface Person {
  readonly id: string;
  readonly name: string;
}

interface Named {
  readonly id: string;
  readonly name: string;
}

interface Mapper extends Named {
  readonly config: Record<string, string>;
}

const groupSwitches = {
  'claim.name': 'groups',
  'full.path': 'false',
  'id.token.claim': 'true',
  'userinfo.token.claim': 'true',
};

/** The realm `shop` of the manual, and what its administrator does. */
export class Realm {
  private constructor(
    private readonly server: KeycloakServer,
    private readonly clientId: string,
  ) {}

  /** Follows the steps of the manual. Everything else keeps Keycloak's default. */
  static async create(server: KeycloakServer, spoolUrl: string, groups: readonly object[]): Promise<Realm> {
    await server.call('POST', '', { realm: 'shop', enabled: true, groups });
    const clientId = await server.call('POST', '/shop/clients', {
      clientId: 'spool',
      publicClient: false,
      secret: 'the-secret-from-your-provider',
      redirectUris: [`${spoolUrl}/sign-in/answer`],
      attributes: { 'post.logout.redirect.uris': `${spoolUrl}/sign-in` },
      protocolMappers: [
        {
          name: 'groups',
          protocol: 'openid-connect',
          protocolMapper: 'oidc-group-membership-mapper',
          config: groupSwitches,
        },
      ],
    });
    return new Realm(server, clientId);
  }

  call<Body = string>(method: string, address: string, body?: object): Promise<Body> {
    return this.server.call<Body>(method, `/shop${address}`, body);
  }

  async addPerson(...groups: string[]): Promise<Person> {
    const name = freshName('ann');
    const id = await this.call('POST', '/users', {
      username: name,
      email: `${name}@shop.example`,
      firstName: 'Ann',
      lastName: 'Lee',
      enabled: true,
      credentials: [{ type: 'password', value: password }],
      groups,
    });
    // This fills Keycloak's caches. On a busy machine, a first token can take longer than Spool waits.
    await this.call(
      'GET',
      `/clients/${this.clientId}/evaluate-scopes/generate-example-id-token?scope=openid&userId=${id}`,
    );
    return { id, name };
  }

  async setGroups({ id }: Person, ...groups: string[]): Promise<void> {
    for (const group of await this.call<Named[]>('GET', `/users/${id}/groups`))
      await this.call('DELETE', `/users/${id}/groups/${group.id}`);
    for (const name of groups) await this.call('PUT', `/users/${id}/groups/${await this.idOfGroup(name)}`);
  }

  /** Creates a role of the realm or of Spool's client, and assigns the role to a group. */
  async giveRole(group: string, kind: 'realm' | 'client', name: string): Promise<void> {
    const owner = kind === 'realm' ? '' : `/clients/${this.clientId}`;
    await this.call('POST', `${owner}/roles`, { name });
    const role = await this.call<Named>('GET', `${owner}/roles/${name}`);
    await this.call('POST', `/groups/${await this.idOfGroup(group)}/role-mappings${owner || '/realm'}`, [
      role,
    ]);
  }

  /** Sets the switches of the group mapper as the manual says, except for the given ones. */
  setGroupMapper(switches: Mapper['config'] = {}): Promise<void> {
    return this.changeMapper(`/clients/${this.clientId}`, 'groups', { ...groupSwitches, ...switches });
  }

  async addRolesToIdToken(kind: 'realm' | 'client'): Promise<void> {
    const scope = (await this.call<Named[]>('GET', '/client-scopes')).find(({ name }) => name === 'roles');
    await this.changeMapper(`/client-scopes/${scope?.id}`, `${kind} roles`, {
      'id.token.claim': 'true',
      'userinfo.token.claim': 'false',
    });
  }

  private async changeMapper(owner: string, name: string, switches: Mapper['config']): Promise<void> {
    const address = `${owner}/protocol-mappers/models`;
    const mapper = (await this.call<Mapper[]>('GET', address)).find((each) => each.name === name);
    await this.call('PUT', `${address}/${mapper?.id}`, {
      ...mapper,
      config: { ...mapper?.config, ...switches },
    });
  }

  private async idOfGroup(path: string): Promise<string> {
    return (await this.call<Named>('GET', `/group-by-path/${path}`)).id;
  }
}
