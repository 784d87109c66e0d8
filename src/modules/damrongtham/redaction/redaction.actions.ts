import {type Ability, hasChangedFields, type Reader, type Tx} from '#core'
import {invalid, pluckIds} from '#lib'
import {filesOfRecords, removeFile} from '#services/files'
import {createPhraseRedactor, splitNonEmptyLines, validateRedactionPhrases} from '#thai'
import {buildFieldError} from '#web/fields'
import {raiseMatterAlert} from '../concern/concern.actions.ts'
import {listVisibleJoinedMatters} from '../joining/joining.store.ts'
import {listLetterOwnerRecordIds, redactLetters} from '../letters/letters.store.ts'
import {redactReferrals, removeReferralEnclosures} from '../link/redaction.ts'
import {buildMatterSearchText} from '../matter/matter.actions.ts'
import {matters} from '../matter/matter.store.ts'
import {matterSubject} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {listMatterTextRows, type MatterTextRow, updateMatterTextRow} from './redaction.store.ts'

/** Lists the files attached to a matter and to its notes, referrals and site visits. */
export async function listMatterFiles(db: Reader, id: string) {
  const all = await filesOfRecords(db, matterSubject, [id])
  for (const [subject, rows] of Map.groupBy(await listMatterTextRows(db, id), ({files}) => files))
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

type RedactionInput = {phrases: string | null; fileIds: string[]; reason: string}

/**
 * Validates a redaction. Each phrase must occur in the matter or a joined matter, and each file must belong to the
 * matter.
 */
export async function validateMatterRedaction(
  db: Reader,
  ability: Ability,
  id: string,
  {phrases, fileIds = []}: Partial<RedactionInput>,
) {
  if (phrases === null && fileIds.length === 0) return [buildFieldError('phrases', 'desk.problem.nothingToHide')]
  const joined = (await listVisibleJoinedMatters(db, ability, id)).filter(({state}) => state === 'joined')
  const texts: string[] = []
  for (const each of [id, ...pluckIds(joined)]) {
    const {title, what, spot} = await matters.require(db, ability, each, 'settle')
    const written = (await listMatterTextRows(db, each)).flatMap((row) => row.texts.map(([, text]) => text))
    texts.push(title, what, spot ?? '', ...written)
  }
  const ownIds = pluckIds(await listMatterFiles(db, id))
  return [
    ...(fileIds.every((each) => ownIds.includes(each)) ? [] : [buildFieldError('fileIds', 'form.choiceUnknown')]),
    ...validateRedactionPhrases(splitNonEmptyLines(phrases), texts).slice(0, 1),
  ]
}

/**
 * Permanently redacts phrases in a matter, its joined matters and their related records, and removes the selected
 * files. The audit trail records who redacted and why, but never the redacted text.
 * @throws Refusal forbidden; invalid
 */
export async function redactMatter(tx: Tx, id: string, input: RedactionInput): Promise<void> {
  const main = await matters.lockForUpdate(tx, id, 'settle', null)
  const all = [{matter: main, own: await listMatterTextRows(tx.db, id)}]
  for (const joined of await listVisibleJoinedMatters(tx.db, tx.ability, id))
    if (joined.state === 'joined')
      all.push({
        matter: await matters.lockForUpdate(tx, joined.id, 'settle', null),
        own: await listMatterTextRows(tx.db, joined.id),
      })
  const problems = await validateMatterRedaction(tx.db, tx.ability, id, input)
  if (problems.length > 0) throw invalid(problems)
  const hide = createPhraseRedactor(splitNonEmptyLines(input.phrases))
  const reason = hide(input.reason)
  // Redact the referrals first. That step recalls an unsigned letter if its text changes, and would see no change if
  // the general redaction below had already run.
  await redactReferrals(tx, id, hide)
  for (const {matter, own} of all) await redactMatterRows(tx, matter, own, hide, reason)
  for (const fileId of new Set(input.fileIds)) await removeFile(tx, fileId, reason)
  await removeReferralEnclosures(tx, main, input.fileIds)
  await raiseMatterAlert(tx, main, 'concern.alert.hidden')
}

async function redactMatterRows(
  tx: Tx,
  matter: MatterTable,
  own: MatterTextRow[],
  hide: (text: string) => string,
  reason: string,
) {
  // Short columns are truncated, because the redaction mark can be longer than the phrase that it replaces.
  const hidden = (column: string, text: string) =>
    ['title', 'spot', 'place'].includes(column) ? hide(text).slice(0, 255).trim() : hide(text)
  const {title, what, spot} = matter
  const changes = {title: hidden('title', title), what: hide(what), spot: spot && hidden('spot', spot)}
  const touched = own.filter(({texts}) => texts.some(([, text]) => hide(text) !== text))
  await redactLetters(tx.db, await listLetterOwnerRecordIds(tx.db, matter.id), hide)
  const rewrittenAlready = ['link', 'linkEntry', 'documentWording', 'documentDraft', 'signature']
  for (const row of touched.filter(({table}) => !rewrittenAlready.includes(table)))
    await updateMatterTextRow(
      tx.db,
      row,
      row.texts.map(([column, text]) => [column, hidden(column, text)]),
    )
  if (touched.length > 0 || hasChangedFields(matter, changes))
    await matters.change(tx, matter, {...changes, searchText: buildMatterSearchText(changes)}, 'hidden', {reason})
}
