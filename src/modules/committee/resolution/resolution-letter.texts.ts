// The requests in a letter that gives notice of a resolution. The letter's column always holds the resolved text.
import type {Deps, Listener, Tx} from '#core'
import {defineProposedTexts, type ProposalAnswers} from '#services/proposed-texts'
import {bangkokDay} from '#thai'
import {listResolutionTasks, resolutions} from './resolution.store.ts'
import {resolutionSubject} from './resolution.ts'
import {buildTaskRequestParagraphs, filterTasksByOwner, hasTaskRequests} from './resolution-letter.page.ts'
import {listResolutionLetters, resolutionLetters} from './resolution-letter.store.ts'
import {resolutionLetterPath} from './resolution-letter.ts'
import type {ResolutionLetterTable} from './tables.ts'

export const resolutionLetterTexts = defineProposedTexts({
  name: 'committee.resolution-letter',
  table: 'resolutionLetter',
  record: resolutionSubject,
  editedBy: 'edit',
  isOpen: ({sentOn}) => sentOn === null,
  /**
   * Proposes nothing for a sent letter, or if the addressee's tasks now go by another name. `isResolutionLetterOutdated`
   * covers both. The reminder depends on the day of drafting, so that a printed draft does not change overnight.
   */
  async compose(_, db, {resolutionId, concerned, sentOn, text, recordedAt}): Promise<Record<string, string>> {
    if (sentOn || !concerned) return {}
    const tasks = await listResolutionTasks(db, resolutionId)
    if (filterTasksByOwner(tasks, concerned).length === 0 && hasTaskRequests(text)) return {}
    return {text: buildTaskRequestParagraphs(tasks, concerned, bangkokDay(recordedAt))}
  },
  label: () => 'resolutionLetter.field.text',
  formPath: resolutionLetterPath,
})

const resolveText = async (tx: Tx, deps: Deps, letter: ResolutionLetterTable): Promise<string> =>
  (await resolutionLetterTexts.snapshot(tx, deps, letter)).text ?? letter.text

/** Stores what a letter's typed text is based on, and returns the text to write. */
export async function saveLetterText(
  tx: Tx,
  deps: Deps,
  letter: ResolutionLetterTable,
  text: string,
  answers: ProposalAnswers = {},
): Promise<string> {
  const saved = await resolutionLetterTexts.save(tx, deps, letter, {text}, answers)
  return resolveText(tx, deps, {...letter, text: saved.text ?? ''})
}

/** Writes the changed tasks of a resolution into its draft letters, unless somebody has edited their text. */
export const createDraftLetterListener = (deps: Deps): Listener => ({
  hears: [resolutionSubject],
  async listen(tx, events) {
    const ofTasks = events.filter(({type}) => /^committee\.resolution\.(task-\w+|carried-out)$/.test(type))
    for (const resolutionId of new Set(ofTasks.map(({subjectId}) => subjectId)))
      for (const letter of await listResolutionLetters(tx.db, resolutionId)) {
        const text = await resolveText(tx, deps, letter)
        if (text === letter.text) continue
        const {unitId} = await resolutions.locked(tx, resolutionId, null)
        await resolutionLetters.change(tx, letter, {text}, 'letter-changed', {unitId})
      }
    await tx.flush()
  },
})
