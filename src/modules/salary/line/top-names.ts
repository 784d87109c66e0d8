import type {Reader} from '#core'
import {publishedGrades} from '#modules/performance'
import {fullName} from '#thai'
import {linesOfRound} from './line.store.ts'
import {recordedOf} from './line.ts'

/** Those of the top levels whom no appraisal round can publish, because their scores are only here (SR-10). */
export async function topNames(db: Reader, roundId: string) {
  const ordered = (await linesOfRound(db, roundId)).filter((line) => line.state === 'ordered' || line.edition === 1)
  return publishedGrades.flatMap((grade) =>
    ordered
      .filter((line) => line.grade === grade && recordedOf(line).score === null)
      .map((line) => ({grade, name: fullName(line), post: recordedOf(line).positionTitle})),
  )
}
