// Disposal of ethics questions. A question is deleted together with its answer and the general advice published from
// it.
import {deletedWhole, wipe} from '#services/disposal'
import {fiscalYearOf} from '#thai'
import {questionSubject} from '../ethics/ethics.ts'

export const disposableQuestions = deletedWhole('ethicsQuestion', {
  subject: questionSubject,
  endedOn: ({answeredOn, withdrawnOn}) => answeredOn ?? withdrawnOn,
  // For a question, `recordedByName` is the person who asked it.
  words: async ({recordedByName}) => [recordedByName],
  async clear(tx, {id, unitId, askedOn, withdrawnOn}) {
    await wipe(tx, {[questionSubject]: [id]})
    return {unitId, fiscalYear: withdrawnOn ? null : fiscalYearOf(askedOn)}
  },
})
