// A question that was answered goes with its answer, also with the one in general words.
import {deletedWhole, wipe} from '#services/disposal'
import {fiscalYearOf} from '#thai'
import {questionSubject} from '../ethics/ethics.ts'

export const disposableQuestions = deletedWhole('ethicsQuestion', {
  subject: questionSubject,
  endedOn: ({answeredOn, withdrawnOn}) => answeredOn ?? withdrawnOn,
  // here who typed it is who asked
  words: async ({recordedByName}) => [recordedByName],
  async clear(tx, {id, unitId, askedOn, withdrawnOn}) {
    await wipe(tx, {[questionSubject]: [id]})
    return {unitId, fiscalYear: withdrawnOn ? null : fiscalYearOf(askedOn)}
  },
})
