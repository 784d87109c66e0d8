import {defineInvariant} from '#core'
import type {ProbationEvaluationTable} from '../tables.ts'
import {readProbationEvaluations} from './evaluation.store.ts'

type DatedEvaluation = Pick<ProbationEvaluationTable, 'probationSince' | 'number' | 'evaluatedOn'>

/** The evaluations of a probation are held in the order of their numbers, between its start and today. */
export const probationEvaluationOrder = defineInvariant({
  name: 'personnel.probation',
  record: 'Official',
  table: 'official',
  correctedBy: 'correct',
  async load(db, ids) {
    const byOfficial = Map.groupBy(await readProbationEvaluations(db, ids), ({officialId}) => officialId)
    return [...byOfficial].map(([id, evaluations]) => ({id, evaluations}))
  },
  check: ({evaluations}: {evaluations: readonly DatedEvaluation[]}, today) =>
    [...Map.groupBy(evaluations, ({probationSince}) => probationSince)].flatMap(([since, own]) =>
      own
        .toSorted((one, other) => one.number - other.number)
        .flatMap(({number, evaluatedOn}, at, sorted) => {
          const from = sorted[at - 1]?.evaluatedOn ?? since
          if (from <= evaluatedOn && evaluatedOn <= today) return []
          const message = {key: 'probationEvaluation.problem.outside', values: {number, from, to: today}}
          return {field: ['evaluatedOn', 'onProbationSince'], key: String(number), message}
        }),
    ),
})
