import {z} from 'zod'
import {differs, type Reader, type Tx} from '#core'
import {filesOfRecords, removeFile} from '#services/files'
import {hiderOf, linesOf, longestPhrases, phraseProblems} from '#thai'
import type {State} from '#web'
import {choices, optionalText, problemAt, readForm, requiredText, withCrossChecks} from '#web/fields'
import {joinedTo} from '../joining/joining.store.ts'
import {hideInLinks} from '../link/hidden.ts'
import {searchTextOf} from '../matter/matter.actions.ts'
import {matters} from '../matter/matter.store.ts'
import {matterSubject} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {rewrite, type Written, writtenAbout} from './hiding.store.ts'

/** The files of a matter and of what was written about it. */
export async function filesIn(db: Reader, id: string) {
  const all = await filesOfRecords(db, matterSubject, [id])
  for (const [subject, rows] of Map.groupBy(await writtenAbout(db, id), ({files}) => files))
    if (subject)
      all.push(
        ...(await filesOfRecords(
          db,
          subject,
          rows.map((row) => row.id),
        )),
      )
  return all
}

/**
 * Replaces phrases for good in a matter, the letters joined to it and what was written about them, and removes files. The trail says who
 * did it and why, never what stood there. @throws Refusal forbidden; invalid
 */
export async function hideInMatter(tx: Tx, id: string, body: State['body']): Promise<void> {
  const main = await matters.lockForUpdate(tx, id, 'settle', null)
  const all = [{matter: main, own: await writtenAbout(tx.db, id)}]
  for (const joined of await joinedTo(tx.db, tx.ability, id))
    if (joined.state === 'joined')
      all.push({
        matter: await matters.lockForUpdate(tx, joined.id, 'settle', null),
        own: await writtenAbout(tx.db, joined.id),
      })
  const texts = all.flatMap(({matter, own}) => [
    matter.title,
    matter.what,
    matter.spot ?? '',
    ...own.flatMap(({texts}) => texts.map(([, text]) => text)),
  ])
  const input = z.object({
    phrases: optionalText(longestPhrases),
    fileIds: choices((await filesIn(tx.db, id)).map((file) => file.id)),
    reason: requiredText(500),
  })
  const between = ({phrases, fileIds}: Partial<z.output<typeof input>>) =>
    phrases === null && fileIds?.length === 0
      ? [problemAt('phrases', 'desk.problem.nothingToHide')]
      : phraseProblems(linesOf(phrases), texts)
  const values = readForm(withCrossChecks(input, between), body)
  const hide = hiderOf(linesOf(values.phrases))
  const reason = hide(values.reason)
  // first, while it can still be seen that a letter which awaits its signature changes
  await hideInLinks(tx, id, hide)
  for (const {matter, own} of all) await hideIn(tx, matter, own, hide, reason)
  for (const fileId of new Set(values.fileIds)) await removeFile(tx, fileId, reason)
}

async function hideIn(tx: Tx, matter: MatterTable, own: Written[], hide: (text: string) => string, reason: string) {
  // the mark may be longer than what it stands for
  const hidden = (column: string, text: string) =>
    ['title', 'spot', 'place'].includes(column) ? hide(text).slice(0, 255).trim() : hide(text)
  const {title, what, spot} = matter
  const changes = {title: hidden('title', title), what: hide(what), spot: spot && hidden('spot', spot)}
  const touched = own.filter(({texts}) => texts.some(([, text]) => hide(text) !== text))
  for (const row of touched.filter(({table}) => table !== 'link' && table !== 'linkEntry'))
    await rewrite(
      tx.db,
      row,
      row.texts.map(([column, text]) => [column, hidden(column, text)]),
    )
  if (touched.length > 0 || differs(matter, changes))
    await matters.change(tx, matter, {...changes, searchText: searchTextOf(changes)}, 'hidden', {reason})
}
