import {type Ability, differs, type Reader, type Tx} from '#core'
import {idsOf, invalid} from '#lib'
import {filesOfRecords, removeFile} from '#services/files'
import {hiderOf, linesOf, phraseProblems} from '#thai'
import {problemAt} from '#web/fields'
import {raiseAlert} from '../concern/concern.actions.ts'
import {joinedTo} from '../joining/joining.store.ts'
import {hideInLetters, letterSubjectIds} from '../letters/letters.store.ts'
import {dropEnclosures, hideInLinks} from '../link/hidden.ts'
import {searchTextOf} from '../matter/matter.actions.ts'
import {matters} from '../matter/matter.store.ts'
import {matterSubject} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {rewrite, type Written, writtenAbout} from './hiding.store.ts'

/** Lists the files attached to a matter and to its notes, referrals and site visits. */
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

type Hiding = {phrases: string | null; fileIds: string[]; reason: string}

/**
 * Validates a redaction. Each phrase must occur in the matter or a joined matter, and each file must belong to the
 * matter.
 */
export async function hidingProblems(
  db: Reader,
  ability: Ability,
  id: string,
  {phrases, fileIds = []}: Partial<Hiding>,
) {
  if (phrases === null && fileIds.length === 0) return [problemAt('phrases', 'desk.problem.nothingToHide')]
  const joined = (await joinedTo(db, ability, id)).filter(({state}) => state === 'joined')
  const texts: string[] = []
  for (const each of [id, ...idsOf(joined)]) {
    const {title, what, spot} = await matters.require(db, ability, each, 'settle')
    const written = (await writtenAbout(db, each)).flatMap((row) => row.texts.map(([, text]) => text))
    texts.push(title, what, spot ?? '', ...written)
  }
  const ownIds = idsOf(await filesIn(db, id))
  return [
    ...(fileIds.every((each) => ownIds.includes(each)) ? [] : [problemAt('fileIds', 'form.choiceUnknown')]),
    ...phraseProblems(linesOf(phrases), texts).slice(0, 1),
  ]
}

/**
 * Permanently redacts phrases in a matter, its joined matters and their related records, and removes the selected
 * files. The audit trail records who redacted and why, but never the redacted text.
 * @throws Refusal forbidden; invalid
 */
export async function hideInMatter(tx: Tx, id: string, input: Hiding): Promise<void> {
  const main = await matters.lockForUpdate(tx, id, 'settle', null)
  const all = [{matter: main, own: await writtenAbout(tx.db, id)}]
  for (const joined of await joinedTo(tx.db, tx.ability, id))
    if (joined.state === 'joined')
      all.push({
        matter: await matters.lockForUpdate(tx, joined.id, 'settle', null),
        own: await writtenAbout(tx.db, joined.id),
      })
  const problems = await hidingProblems(tx.db, tx.ability, id, input)
  if (problems.length > 0) throw invalid(problems)
  const hide = hiderOf(linesOf(input.phrases))
  const reason = hide(input.reason)
  // Referrals are redacted first, while a change to a letter that awaits signature can still be detected.
  await hideInLinks(tx, id, hide)
  for (const {matter, own} of all) await hideIn(tx, matter, own, hide, reason)
  for (const fileId of new Set(input.fileIds)) await removeFile(tx, fileId, reason)
  await dropEnclosures(tx, main, input.fileIds)
  await raiseAlert(tx, main, 'concern.alert.hidden')
}

async function hideIn(tx: Tx, matter: MatterTable, own: Written[], hide: (text: string) => string, reason: string) {
  // Short columns are truncated, because the redaction mark can be longer than the phrase that it replaces.
  const hidden = (column: string, text: string) =>
    ['title', 'spot', 'place'].includes(column) ? hide(text).slice(0, 255).trim() : hide(text)
  const {title, what, spot} = matter
  const changes = {title: hidden('title', title), what: hide(what), spot: spot && hidden('spot', spot)}
  const touched = own.filter(({texts}) => texts.some(([, text]) => hide(text) !== text))
  await hideInLetters(tx.db, await letterSubjectIds(tx.db, matter.id), hide)
  const rewrittenAlready = ['link', 'linkEntry', 'documentWording', 'signedOriginal']
  for (const row of touched.filter(({table}) => !rewrittenAlready.includes(table)))
    await rewrite(
      tx.db,
      row,
      row.texts.map(([column, text]) => [column, hidden(column, text)]),
    )
  if (touched.length > 0 || differs(matter, changes))
    await matters.change(tx, matter, {...changes, searchText: searchTextOf(changes)}, 'hidden', {reason})
}
