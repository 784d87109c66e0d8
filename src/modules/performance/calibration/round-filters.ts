import type {Translate} from '#core'
import type {ListFilter} from '#services/lists'
import {formatAppraisalRoundName} from '../round/round.ts'
import type {CalibrationUnitDirectory} from './calibration.ts'
import type {CalibrationRoundSelection} from './round-selection.ts'

/**
 * Builds the filters by round and by office, which the lists of a round's appraisals share.
 * @param blank the message key of what the list shows if no round is chosen
 */
export const buildRoundFilters = (
  {rounds, asked: {unit}}: CalibrationRoundSelection,
  directory: CalibrationUnitDirectory,
  blank: string,
  t: Translate,
): ListFilter[] => [
  {
    name: 'round',
    label: 'appraisalRound.one',
    options: rounds.map((round) => ({
      value: round.id,
      label: [
        formatAppraisalRoundName(round, {t}),
        round.unitId !== round.provinceId && directory.get(round.unitId)?.label,
      ]
        .filter(Boolean)
        .join(' · '),
    })),
    blank,
  },
  {
    name: 'unit',
    label: 'calibration.column.unit',
    options: [...directory.values()].flatMap(({id, officeId, label}) =>
      id === officeId || id === unit ? {value: id, label} : [],
    ),
  },
]
