import type {Reader, Writer} from '#core'
import type {OfficialTable} from '../../tables.ts'

export const selectOfficialIdentities = (db: Reader) =>
  db.selectFrom('official').select(['id', 'unitId', 'firstName', 'surname', 'birthDate', 'nationalIdSealed']).execute()

export const storeNationalId = (
  db: Writer,
  id: string,
  sealed: Pick<OfficialTable, 'nationalIdSealed' | 'nationalIdIndex'>,
) => db.updateTable('official').set(sealed).where('id', '=', id).execute()

/**
 * Marks all imports as expired, because their files and rows can no longer be decrypted. The nightly job then deletes
 * them.
 */
export const expireImports = (db: Writer, now: string) => db.updateTable('import').set({expiresAt: now}).execute()
