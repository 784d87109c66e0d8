// The redirects and menu entries that a personnel file's page needs for merged and voided files.
import type {Ability, Reader, Translate} from '#core'
import type {Day} from '#thai'
import {officialPath} from '../official/official.ts'
import {findVisibleOfficial} from '../official/official-file.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {findMergedOrVoidedFile} from './duplicate.store.ts'
import {
  canMergeOrVoidFile,
  duplicatesPath,
  mergedOrVoidedFilePath,
  mergedOrVoidedFiles,
  voidPersonnelFilePath,
} from './former-file.ts'
import {returnToServiceKind, returnToServicePath} from './namesake.ts'

/** Returns the path to which a merged or voided file's URL redirects, or null if the user may not know of the file. */
export async function findMergedOrVoidedFileRedirect(db: Reader, ability: Ability, id: string): Promise<string | null> {
  const former = await findMergedOrVoidedFile(db, id)
  if (!former) return null
  const into = await findVisibleOfficial(db, ability, former.officialId ?? '')
  if (into) return officialPath(into.id)
  return (await mergedOrVoidedFiles.one(db, ability, id)) ? mergedOrVoidedFilePath(id) : null
}

export const listMergedOrVoidedFiles = (db: Reader, ability: Ability, {id}: OfficialRow) =>
  mergedOrVoidedFiles.all(db, ability).where('officialId', '=', id).orderBy('id').execute()

type File = {row: OfficialRow; former: {id: string; name: string}[]}

/**
 * Builds the links at the end of a personnel file's menu. They record a return to service, open the files that were
 * merged into this one, merge a duplicate file and void the file.
 */
export function buildFileLifecycleMenu(ability: Ability, {row, former}: File, today: Day, t: Translate) {
  const back = returnToServicePath(ability, row, today)
  const closing = [
    {label: t('duplicate.menu.merger'), href: `${duplicatesPath}?of=${row.id}`, icon: 'people'},
    {label: t('duplicate.menu.voiding'), href: voidPersonnelFilePath(row.id), icon: 'trash'},
  ]
  return [
    ...(back
      ? [
          {
            label: t(`duplicate.menu.${returnToServiceKind(row)}`),
            href: back,
            icon: 'briefcase',
          },
        ]
      : []),
    ...former.map(({id, name}) => ({
      label: t('duplicate.menu.former', {name}),
      href: mergedOrVoidedFilePath(id),
      icon: 'history',
    })),
    ...(canMergeOrVoidFile(ability, row) ? closing : []),
  ]
}
