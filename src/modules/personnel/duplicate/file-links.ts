// What the page and the address of an official's file need to know of mergers.
import type {Ability, Reader, Translate} from '#core'
import type {Day} from '#thai'
import {officialPath} from '../official/official.ts'
import {visibleOfficial} from '../official/official-file.store.ts'
import type {OfficialRow} from '../official/official-row.ts'
import {formerFileById} from './duplicate.store.ts'
import {duplicatesPath, formerFilePath, formerFiles, mayClose, voidingPath} from './former-file.ts'
import {returnPath} from './namesake.ts'

/** Where the address of a file that has ended leads; null for a reader who may not know. */
export async function pathOfFormer(db: Reader, ability: Ability, id: string): Promise<string | null> {
  const former = await formerFileById(db, id)
  if (!former) return null
  const into = await visibleOfficial(db, ability, former.officialId ?? '')
  if (into) return officialPath(into.id)
  return (await formerFiles.one(db, ability, id)) ? formerFilePath(id) : null
}

export const formerFilesOf = (db: Reader, ability: Ability, {id}: OfficialRow) =>
  formerFiles.all(db, ability).where('officialId', '=', id).orderBy('id').execute()

type File = {row: OfficialRow; former: {id: string; name: string}[]}

/** The last entries of a file's menu. */
export function closingMenu(ability: Ability, {row, former}: File, today: Day, t: Translate) {
  const back = returnPath(ability, row, today)
  const closing = [
    {label: t('duplicate.menu.merger'), href: `${duplicatesPath}?of=${row.id}`, icon: 'people'},
    {label: t('duplicate.menu.voiding'), href: voidingPath(row.id), icon: 'trash'},
  ]
  return [
    ...(back
      ? [
          {
            label: t(row.isElsewhere ? 'duplicate.menu.moveIn' : 'duplicate.menu.reinstate'),
            href: back,
            icon: 'briefcase',
          },
        ]
      : []),
    ...former.map(({id, name}) => ({
      label: t('duplicate.menu.former', {name}),
      href: formerFilePath(id),
      icon: 'history',
    })),
    ...(mayClose(ability, row) ? closing : []),
  ]
}
