import {type Deps, hasChangedFields, type Tx} from '#core'
import {conflict} from '#lib'
import type {ProposalAnswers} from '#services/proposed-texts'
import type {MatterTable} from '../matter/tables.ts'
import {validateNoPetitionerNamed} from '../petitioner/naming.ts'
import {listJoinedPetitioners} from '../petitioner/petitioner.store.ts'
import {letterSourceColumns, referralLetterTexts} from './letter.texts.ts'
import type {ReferralLetterInput} from './link.fields.ts'
import {listActiveReferralsWrittenFor, referralEntity} from './link.store.ts'
import {isDraftReferral} from './link.ts'
import {recallReferralApprovalRequest} from './lock.ts'
import type {ReferralTable} from './tables.ts'

export type AnsweredLetterInput = ReferralLetterInput & {answers?: ProposalAnswers}

type LetterTexts = Pick<ReferralTable, 'title' | 'what' | 'spot'>

/** Stores the bases of a draft's texts, and returns the texts to write. A difference stays until somebody answers it. */
const freezeTexts = async (tx: Tx, deps: Deps, draft: ReferralTable) =>
  (await referralLetterTexts.snapshot(tx, deps, draft)) as LetterTexts

/**
 * Applies the answers to the differences that the form showed for `draft`, and stores the bases for the letter `id`.
 * @returns the input with the texts to write
 * @throws Refusal conflict if the letter is submitted although a difference is unanswered
 */
export async function saveLetterTexts(
  tx: Tx,
  deps: Deps,
  draft: ReferralTable,
  id: string,
  input: AnsweredLetterInput,
) {
  const {title, what, spot, answers} = input
  if (draft.id !== id) await referralLetterTexts.copyBases(tx, draft.id, id)
  const saved = await referralLetterTexts.save(tx, deps, {...draft, id}, {title, what, spot}, answers)
  const letter = {...draft, id, ...saved} as ReferralTable
  const isUnanswered = (await referralLetterTexts.read(deps, tx.db, letter)).some(({difference}) => difference)
  if (isUnanswered && !input.asDraft) throw conflict('refusal.changed')
  return {...input, ...(await freezeTexts(tx, deps, letter))}
}

/**
 * Gives a corrected matter's unsigned letters its new text, and recalls those that await signature. An edited text, or
 * a new text that may name a petitioner, waits in the letter's form for the officer.
 */
export async function followCorrectedMatterText(
  tx: Tx,
  deps: Deps,
  before: MatterTable,
  changes: Partial<MatterTable>,
) {
  if (letterSourceColumns.every((name) => before[name] === changes[name])) return
  for (const link of (await listActiveReferralsWrittenFor(tx.db, [before.id])).filter(isDraftReferral)) {
    const texts = await referralLetterTexts.read(deps, tx.db, link)
    const changed = texts.filter(({part, value}) => value !== referralLetterTexts.stored(link, part))
    if (changed.length === 0 && !texts.some(({difference}) => difference)) continue
    const fresh = Object.fromEntries(changed.map(({part, value}) => [part, String(value ?? '')]))
    const mentions = validateNoPetitionerNamed(fresh, await listJoinedPetitioners(tx.db, deps.keys, before), false)
    const columns = {
      ...(mentions.length === 0 && (await freezeTexts(tx, deps, link))),
      ...(await recallReferralApprovalRequest(tx, link)),
    }
    if (hasChangedFields(link, columns)) await referralEntity.change(tx, link, columns, 'followed')
  }
}
