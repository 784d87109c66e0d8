// The record left by a personnel file that was merged or voided. It determines where the old URL redirects and who may
// read the file's audit trail.
import {type Ability, can, entity, listFormerFieldValues, type Reader} from '#core'
import type {Keys} from '#lib'
import {officialPath, officialsPath} from '../official/official.ts'
import {tryDecryptNationalId} from '../official/official-row.ts'

declare module '#core' {
  interface Permissions {
    FormerFile: 'read'
  }
  interface Database {
    formerFile: MergedOrVoidedFileTable
  }
}

/** `id` is the id that the file had. `officialId` is the file it was merged into; null if it was voided. */
export type MergedOrVoidedFileTable = {
  id: string
  officialId: string | null
  unitId: string
  name: string
  reason: string
  recordedAt: string
  recordedByName: string
}

export const duplicatesPath = `${officialsPath}/duplicates`
export const mergedOrVoidedFilePath = (id: string): string => `${officialsPath}/former/${id}`
export const personnelFileMergePath = (keptId: string, otherId: string): string =>
  `${officialPath(keptId)}/merger/${otherId}`
export const voidPersonnelFilePath = (id: string): string => `${officialPath(id)}/voiding`

/**
 * Returns true if the user may merge or void a personnel file. This needs permission to correct the file, which no one
 * has for their own.
 */
export const canMergeOrVoidFile = (ability: Ability, row: {id: string; unitId: string}): boolean =>
  can(ability, 'erase', 'Official', row) && can(ability, 'correct', 'Official', row)

export const mergedOrVoidedFiles = entity('formerFile', {
  subject: 'FormerFile',
  event: 'personnel.former-file',
  own: ['recordedAt', 'recordedByName'],
  unlogged: ['reason'],
  name: 'name',
  page: {label: 'duplicate.former.one', href: mergedOrVoidedFilePath},
})

/**
 * Loads the national ID numbers that belonged to merged or voided personnel files, or were replaced by a correction.
 * They are read from the audit trail, the only place that still has them.
 */
export async function loadFormerNationalIds(db: Reader, keys: Pick<Keys, 'field'>): Promise<Set<string>> {
  const types = ['personnel.official.closed', 'personnel.official.corrected']
  const sealed = await listFormerFieldValues(db, 'Official', types, 'nationalId')
  return new Set(sealed.flatMap((each) => tryDecryptNationalId(keys, {nationalIdSealed: String(each)}) ?? []))
}
