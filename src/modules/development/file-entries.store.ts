// Reads the training and the decorations in the personnel files of many officials.
import {sql} from 'kysely'
import {type Ability, preventIndexUse, type Reader, visible} from '#core'
import {readJson} from '#lib'
import {matchesCurrentOfficialText, unitOnDaySql} from '#modules/personnel'
import {officialNameColumns} from './names.store.ts'

/** The field of an official whose permission covers each kind of entry. */
const permissionFields = {training: 'training', decoration: 'decorations'}

export type FileEntryQuery = {kind: keyof typeof permissionFields; action: 'read' | 'export'; name: string}

export type FileEntry = Awaited<ReturnType<typeof listFileEntries>>[number]

/** Lists the entries in force, the latest recorded first. `unitId` is the official's unit on the entry's first day. */
export async function listFileEntries(
  db: Reader,
  ability: Ability,
  {kind, action, name}: FileEntryQuery,
  {after, limit}: {after?: string | undefined; limit: number},
) {
  const rows = await db
    .selectFrom('officialEntry as entry')
    .innerJoin('official', 'official.id', 'entry.officialId')
    .select(['entry.id', 'officialId', 'validFrom', 'validTo', 'details', ...officialNameColumns, 'personnelType'])
    .select(unitOnDaySql(sql.ref('entry.validFrom')).as('unitId'))
    .where('entry.kind', '=', kind)
    .where('entry.supersededAt', 'is', null)
    .where(preventIndexUse(visible(ability, action, 'Official', 'official', permissionFields[kind])))
    .$if(name !== '', (all) => all.where(matchesCurrentOfficialText(name)))
    .$if(after !== undefined, (all) => all.where('entry.id', '<', after ?? ''))
    .orderBy('entry.id', 'desc')
    .limit(limit)
    .execute()
  return rows.map((row) => ({...row, details: readJson<Record<string, string | number | null>>(row.details)}))
}
