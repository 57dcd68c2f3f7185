/** How push targets and alert channels store their secrets. */
import { type Keyring, type StoredSecret } from '../../shared/keyring.js';

export interface SigningSecrets {
  readonly secret: string;
  /** The secret that the last rotation replaced. Requests are also signed with it until `untilMs`. */
  readonly previous: { readonly secret: string; readonly untilMs: number } | null;
}

export interface SigningRow {
  secret: string;
  previous_secret: string | null;
  previous_until: Date | null;
  now: Date;
}

/** The secret columns of one row, as they are stored. */
export interface SecretColumns {
  /** The row's table and key, such as `push_targets/7`. */
  readonly row: string;
  readonly values: Readonly<Record<string, string | null>>;
}

export const storedSecretsOf = ({ row, values }: SecretColumns): StoredSecret[] =>
  Object.entries(values).flatMap(([column, stored]) =>
    stored === null ? [] : { scope: `${row}/${column}`, stored },
  );

/** Reads and writes the secret columns of one row. */
export class RowSecrets {
  constructor(
    private readonly keyring: Keyring,
    private readonly row: string,
  ) {}

  /** Returns a column's value in plain text. Throws `UnreadableSecret` if the keyring cannot decrypt it. */
  open(column: string, stored: string): string {
    return this.keyring.open({ scope: `${this.row}/${column}`, stored });
  }

  /** Returns the signing secrets in plain text. Throws `UnreadableSecret` if the keyring cannot decrypt them. */
  openSigning({ secret, previous_secret: previous, previous_until: until, now }: SigningRow): SigningSecrets {
    return {
      secret: this.open('secret', secret),
      previous:
        previous === null || until === null || until <= now
          ? null
          : { secret: this.open('previous_secret', previous), untilMs: until.getTime() },
    };
  }

  seal(column: string, plain: string): string {
    return this.keyring.seal(`${this.row}/${column}`, plain);
  }

  /** The values of `secret`, `previous_secret` and `previous_until`. */
  sealSigning({ secret, previous }: SigningSecrets): [string, string | null, Date | null] {
    return [
      this.seal('secret', secret),
      previous && this.seal('previous_secret', previous.secret),
      previous && new Date(previous.untilMs),
    ];
  }
}

/** Re-encrypts a row's secrets with the keyring's first key, and returns them in column order. */
export const convertedValuesOf = (keyring: Keyring, { row, values }: SecretColumns): (string | null)[] =>
  Object.entries(values).map(([column, stored]) =>
    stored === null ? null : keyring.convert({ scope: `${row}/${column}`, stored }),
  );
