// Looks up officials' names, and which officials a user may see. Used by the audit trail, file attachments and other
// modules.

import {sql} from 'kysely'
import {type Ability, preventIndexUse, type Reader, readInBatches, visible} from '#core'
import {readJson} from '#lib'
import {type Day, fullName} from '#thai'
import type {OfficialTable} from '../tables.ts'
import {officialFileViewSubject} from './official.ts'

/**
 * Builds the query for the ids of the officials whom the user may see or, with `field`, for whom the user may read that
 * field.
 */
export const visibleOfficialIds = (db: Reader, ability: Ability, field?: string) =>
  db
    .selectFrom('official')
    .select('official.id')
    .where(visible(ability, 'read', 'Official', 'official', field))

type Named = Pick<OfficialTable, 'id' | 'title' | 'firstName' | 'surname'>

export async function loadOfficialNameParts(db: Reader, ids: string[]): Promise<Map<string, Named>> {
  const rows = await readInBatches(ids, (batch) =>
    db.selectFrom('official').select(['id', 'title', 'firstName', 'surname']).where('id', 'in', batch),
  )
  return new Map(rows.map((row) => [row.id, row]))
}

export const loadOfficialNames = async (db: Reader, ids: string[]): Promise<Map<string, string>> =>
  new Map([...(await loadOfficialNameParts(db, ids))].map(([id, person]) => [id, fullName(person)]))

/** Loads the names of the given officials, keyed by ID. Officials whom the user may not read are left out. */
export async function loadVisibleOfficialsById(
  db: Reader,
  ability: Ability,
  ids: string[],
): Promise<Map<string, Named>> {
  if (ids.length === 0) return new Map()
  const rows = await db
    .selectFrom('official')
    .select(['id', 'title', 'firstName', 'surname'])
    .where('id', 'in', ids)
    .where(preventIndexUse(visible(ability, 'read', 'Official', 'official')))
    .execute()
  return new Map(rows.map((row) => [row.id, row]))
}

/**
 * Lists the officials whose data the user may correct, in name order. Each row includes the ministry of the official's
 * unit.
 */
export const selectCorrectableOfficials = (db: Reader, ability: Ability) =>
  db
    .selectFrom('official')
    .innerJoin('unit', 'unit.id', 'official.unitId')
    .select(['official.id', 'official.unitId', 'official.enteredOn', 'official.personnelType', 'unit.ministry'])
    .select(['official.firstName', 'official.surname'])
    .where(visible(ability, 'correct', 'Official', 'official'))
    .orderBy('sortKey')
    .orderBy('official.id')
    .execute()

/** Whether the audit trail already records that an account viewed an official's file since a timestamp. */
export async function isFileViewRecorded(
  db: Reader,
  officialId: string,
  accountId: string,
  since: string,
): Promise<boolean> {
  const found = await db
    .selectFrom('event')
    .select('id')
    .where('subject', '=', officialFileViewSubject)
    .where('subjectId', '=', officialId)
    // The index on the account would lead through everything that this user has ever done.
    .where(({eb}) => preventIndexUse(eb('accountId', '=', accountId)))
    .where('at', '>=', since)
    .limit(sql.lit(1))
    .executeTakeFirst()
  return found !== undefined
}

export type Relative = {officialId: string; kinship: string; name: string}

/** The relatives named in these officials' files, as of a day. */
export async function listOfficialRelatives(db: Reader, officialIds: readonly string[], day: Day): Promise<Relative[]> {
  if (officialIds.length === 0) return []
  const rows = await db
    .selectFrom('officialEntry')
    .select(['officialId', 'details', 'validTo'])
    .where('officialId', 'in', officialIds)
    .where('kind', '=', 'family')
    .where('supersededAt', 'is', null)
    .where('removed', '=', 0)
    .execute()
  return rows
    .filter(({validTo}) => validTo === null || validTo >= day)
    .map(({officialId, details}) => {
      const {kinship, relative} = readJson<{kinship?: string; relative?: string}>(details)
      return {officialId, kinship: kinship ?? '', name: relative ?? ''}
    })
}
