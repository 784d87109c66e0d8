// Ends the credentials in a backup, because any of them may have been used or revoked after the backup was made. The
// rows are changed on their way into the database, so they are never valid there, even if the restore is interrupted.
import type {RawRow} from '#core'

/** Returns the row as it is restored, or null to leave it out. Columns are named as in every released schema. */
type EndCredential = (row: RawRow, endedAt: string) => RawRow | null

const endIfOpen: EndCredential = (row, endedAt) => (row.used_at || row.ended_at ? row : {...row, ended_at: endedAt})
const clearToken: EndCredential = (row) => ({...row, token_hash: null})

/** Every table that stores a token or a one-time code needs an entry. */
export const credentialTables: Record<string, EndCredential> = {
  // Also the sessions that await their second factor.
  session: () => null,
  // Password links and invitation slips.
  account_link: endIfOpen,
  account_factor_reset: endIfOpen,
  account_factor: (row) => (row.kind === 'recovery' ? null : row),
  mail_confirmation: clearToken,
  calendar_feed: clearToken,
  api_token: endIfOpen,
}

export function endRestoredCredentials(table: string, rows: RawRow[], endedAt: string): RawRow[] {
  const end = credentialTables[table]
  return end ? rows.map((row) => end(row, endedAt)).filter((row) => row !== null) : rows
}
