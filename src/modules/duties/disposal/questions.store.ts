// Disposal of ethics questions. A question is deleted together with its answer and the general advice published from
// it.
import {defineDisposalByDeletion, wipeDataAttachedToRecords} from '#services/disposal'
import {fiscalYearOf} from '#thai'
import {ethicsQuestionSubject} from '../ethics/ethics.ts'

export const disposableEthicsQuestions = defineDisposalByDeletion('ethicsQuestion', {
  subject: ethicsQuestionSubject,
  endedOn: ({answeredOn, withdrawnOn}) => answeredOn ?? withdrawnOn,
  // For a question, `recordedByName` is the person who asked it.
  words: async ({recordedByName}) => [recordedByName],
  async clear(tx, {id, unitId, askedOn, withdrawnOn}) {
    await wipeDataAttachedToRecords(tx, {[ethicsQuestionSubject]: [id]})
    return {unitId, fiscalYear: withdrawnOn ? null : fiscalYearOf(askedOn)}
  },
})
