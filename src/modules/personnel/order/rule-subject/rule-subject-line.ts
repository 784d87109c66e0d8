// Builds the inputs for compliance rules from a line of a personnel order, the order itself and the official's previous
// position.
import type {Facts} from '#core/rules'
import type {Day} from '#thai'
import {isPromotion, levelRank, type PositionLevel, type PositionType} from '../../position/position-level.ts'
import type {OrderLineTable, OrderTable} from '../tables.ts'

/**
 * The official's position type and level, and whether they had left the service, on the day before the order takes
 * effect. Null means that the personnel file does not say.
 */
type Before = {positionType: string | null; positionLevel: string | null; hadLeft: boolean}

export type OrderLineRuleInput = Pick<
  OrderLineTable,
  | 'action'
  | 'toPositionType'
  | 'toPositionLevel'
  | 'consent'
  | 'lowerLevel'
  | 'submittedOn'
  | 'heldDays'
  | 'politicalOrElection'
> &
  Pick<OrderTable, 'orderedBy' | 'orderedOn' | 'delegationCited' | 'effectiveOn'> & {
    personnelType: string
    before: Before
    /**
     * The level of government administration to which the official's new position belongs. It comes from the order line
     * or from the register of positions.
     */
    administration: string | null
    /** Since when the official has had the former level, and the highest degree on the effective date. */
    career?: {levelSince: Day | null; degree: string | null}
  }

/** Leaves out unknown facts, so that a rule that needs them stays undecided. */
const omitUnknownFacts = (facts: Facts): Facts =>
  Object.fromEntries(Object.entries(facts).filter(([, value]) => value !== undefined && value !== null))

const toBoolean = (stored: number | null): boolean | null => (stored === null ? null : stored === 1)

export function buildAppointmentFacts(line: OrderLineRuleInput): Facts {
  const {action, before, personnelType, orderedBy, delegationCited, consent, administration} = line
  const positionType = line.toPositionType ?? before.positionType
  const staysInType = positionType === before.positionType
  const positionLevel = line.toPositionLevel ?? (staysInType ? before.positionLevel : null)
  return {
    ...omitUnknownFacts({
      personnelType,
      orderedBy,
      action: action === 'instate' && before.hadLeft ? 'reinstate' : action === 'move-in' ? 'transfer' : action,
      delegationCited: toBoolean(delegationCited),
      positionType,
      positionLevel,
      consentOnFile: toBoolean(consent),
      provincialService: administration === null ? null : administration === 'provincial',
      ...ranksOf(line, positionType, positionLevel),
      raisesLevel: raisesLevel(line),
      fromLevel: before.positionLevel,
      effectiveOn: line.effectiveOn,
      ...line.career,
    }),
    orderedOn: line.orderedOn,
  }
}

/**
 * Whether an entry gives a higher level of the same position type, whatever the order is called. The file of somebody
 * who arrives does not show the time served before.
 */
function raisesLevel({action, before, toPositionType, toPositionLevel}: OrderLineRuleInput): boolean | null {
  if (action === 'instate' || action === 'move-in' || toPositionLevel === null) return false
  if (before.positionLevel === null) return action === 'promote' ? null : false
  const after = {positionType: toPositionType ?? before.positionType, positionLevel: toPositionLevel}
  return after.positionType === (before.positionType ?? after.positionType) && isPromotion(before, after)
}

type Ranks = {fromLevelRank: number | null; toLevelRank: number | null}

/**
 * Ranks the old and new level, so that rules can detect a demotion. The law orders levels only within one position
 * type; across types, HR states whether the new level is lower, which is encoded as ranks 2 and 1. A new recruit's old
 * rank is 0.
 */
function ranksOf({action, before, lowerLevel}: OrderLineRuleInput, type: string | null, level: string | null): Ranks {
  const toLevelRank = rankOf(type, level)
  if (action === 'instate' && !before.hadLeft) return {fromLevelRank: 0, toLevelRank: toLevelRank ?? 0}
  if (lowerLevel !== null) return {fromLevelRank: 1 + lowerLevel, toLevelRank: 1}
  if (type !== before.positionType) return {fromLevelRank: null, toLevelRank: null}
  return {fromLevelRank: rankOf(before.positionType, before.positionLevel), toLevelRank}
}

function rankOf(type: string | null, level: string | null): number | null {
  if (type === null || level === null) return null
  const rank = levelRank(type as PositionType, level as PositionLevel)
  return rank < 0 ? null : rank + 1
}

export const buildResignationFacts = ({
  personnelType,
  effectiveOn,
  submittedOn,
  heldDays,
  politicalOrElection,
}: OrderLineRuleInput): Facts =>
  omitUnknownFacts({
    personnelType,
    effectiveOn,
    submittedOn,
    heldDays,
    politicalOrElection: toBoolean(politicalOrElection),
  })
