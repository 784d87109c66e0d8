import type {AccountLinkTable} from '../tables.ts'

declare module '#core' {
  interface Database {
    accountFactor: AccountFactor
    accountFactorReset: FactorReset
  }
}

export type AccountFactor = {
  id: string
  accountId: string
  /** A `recovery` code is removed when it is used. */
  kind: 'app' | 'passkey' | 'recovery'
  name: string | null
  /**
   * Used only for authenticator apps. `secretSealed` is the encrypted shared key. `lastStep` is the number of the
   * 30-second time window in which the last accepted code was valid.
   */
  secretSealed: string | null
  lastStep: number | null
  /** The hash of a recovery code, or of a passkey's id. */
  lookupHash: string | null
  /** For a passkey: its id, public key and counter, as JSON. */
  credential: string | null
  createdAt: string
  usedAt: string | null
}

/**
 * A request to reset an account's two-factor authentication. It reuses the columns of a password setup link, because
 * both follow the same rules for confirmation. `usedAt` is when the reset took effect, and `seenAt` is when the owner
 * next signed in.
 */
export type FactorReset = Omit<AccountLinkTable, 'tokenHash'> & {reason: string; seenAt: string | null}
