// The docket step in which the officer states the details of an accused's position, which determine the disciplinary
// authority.

import {hasChangedFields, type Tx} from '#core'
import type {Problem} from '#lib'
import {levelsByPositionType, type OfficialPositionSummary, personnelTypes, positionTypes} from '#modules/personnel'
import type {AccusedPosition} from '../docket/details.ts'
import {accusedWriter} from '../docket/docket.store.ts'
import {isFinalDocketState} from '../docket/docket.ts'
import {
  deriveProceedingsState,
  isAwaitingScreening,
  isUndecidedCase,
  listStepsIncludingEarlierProceedings,
} from '../docket/state.ts'
import type {AccusedTable} from '../docket/tables.ts'
import * as ask from '../step/ask.ts'
import {thai} from '../step/paper.ts'
import {type DocketStepContext, defineStepKind, type FieldErrorCallback, markStepAsOptionalIf} from '../step/step.ts'
import {formatDisciplinaryAuthority} from './commander.ts'
import {civilServant, findDisciplinaryAuthority} from './power.ts'

const kindsOfStaff = [...personnelTypes, 'ข้าราชการหรือพนักงานส่วนท้องถิ่น', 'เจ้าหน้าที่ประเภทอื่น']
const ranks = positionTypes.flatMap((type) => levelsByPositionType[type].map((level) => `${type} ${level}`))

export const pickAccusedPositionDetails = (who: AccusedTable | OfficialPositionSummary): AccusedPosition => {
  const {post, agency, agencyId, personnelType, positionType, positionLevel, administration, ministry, department} = who
  return {post, agency, agencyId, personnelType, positionType, positionLevel, administration, ministry, department}
}

const fieldOptions = (name: string, first: string | null) => ({label: `power.field.${name}`, first: first ?? ''})

export const buildAccusedPositionQuestions = (post: AccusedPosition) => ({
  personnelType: ask.singleChoice(
    kindsOfStaff.map((value, at) => ({value, word: `power.staff.${at}`})),
    fieldOptions('personnelType', post.personnelType),
  ),
  post: ask.optionalText(240, fieldOptions('post', post.post)),
  rank: ask.optionalSingleChoice(
    ranks.map((value) => ({value, label: value.replace(' ', ' ระดับ')})),
    {...fieldOptions('rank', `${post.positionType} ${post.positionLevel}`), help: 'power.help.rank'},
  ),
  agency: ask.optionalText(255, fieldOptions('agency', post.agency)),
  administration: ask.optionalSingleChoice(
    ask.translatedChoices('power.administration', ['provincial', 'central', 'elsewhere']),
    {
      ...fieldOptions('administration', post.administration),
      help: 'power.help.administration',
    },
  ),
  department: ask.optionalText(255, fieldOptions('department', post.department)),
  ministry: ask.optionalText(255, fieldOptions('ministry', post.ministry)),
})

/**
 * Builds and validates position details from form input. If the entered agency matches that of a position in `known`,
 * its agency ID is reused.
 */
export function parseAccusedPositionInput(
  input: ask.StepAnswers<ReturnType<typeof buildAccusedPositionQuestions>>,
  known: AccusedPosition[],
  refuse: FieldErrorCallback,
): AccusedPosition {
  const {personnelType, agency, administration, department, ministry} = input
  const [positionType = null, positionLevel = null] = (personnelType === civilServant && input.rank?.split(' ')) || []
  const agencyId = known.find((each) => each.agency === agency)?.agencyId ?? null
  const placed = {personnelType, positionType, positionLevel, administration}
  if (findDisciplinaryAuthority(placed).missing === 'positionLevel') refuse('rank', 'power.problem.rank')
  if (findDisciplinaryAuthority(placed).missing === 'administration')
    refuse('administration', 'power.problem.administration')
  return {...placed, post: input.post, agency, agencyId, department, ministry}
}

/**
 * Copies the accused's position from the latest docket step that states it to the accused's own row, which documents
 * read. The previous position stays stored in the step.
 */
export async function syncAccusedPosition(tx: Tx, at: DocketStepContext, before?: AccusedPosition): Promise<void> {
  const {docket, who} = at
  const post = listStepsIncludingEarlierProceedings(at, 'post-stated', 'accused-moved').at(-1)?.details.post ?? before
  if (who && post && hasChangedFields(who, post))
    await accusedWriter.change(tx, who, post, 'post-stated', {unitId: docket.unitId})
}

/** Validates that the governor is the disciplinary authority over the accused, and can therefore proceed. */
export function validateGovernorAuthority(who: AccusedTable | null, field: string): Problem[] {
  const holder = who && findDisciplinaryAuthority(who).holder
  if (!who || holder === 'governor') return []
  const key = `power.problem.${holder === null ? 'unknown' : holder === 'outside-act' ? 'outsideAct' : 'outside'}`
  return [{field, message: {key, values: {name: who.name, commander: formatDisciplinaryAuthority(who, thai)}}}]
}

export const recordAccusedPositionStep = defineStepKind({
  kind: 'post-stated',
  area: 'power',
  about: 'accused',
  by: 'edit',
  when(now) {
    const state = deriveProceedingsState(now)
    if (now.docket.kind !== 'complaint' || !now.who) return false
    const isWanted =
      findDisciplinaryAuthority(now.who).holder === null && (isAwaitingScreening(state) || isUndecidedCase(state))
    return isWanted ? 'next' : markStepAsOptionalIf(!isFinalDocketState(state))
  },
  asks: ({who}) => ({
    ...buildAccusedPositionQuestions(pickAccusedPositionDetails(who as AccusedTable)),
    source: ask.text(240),
  }),
  details({who}, input, refuse) {
    const before = pickAccusedPositionDetails(who as AccusedTable)
    return {before, post: parseAccusedPositionInput(input, [before], refuse)}
  },
  done: (tx, at) => syncAccusedPosition(tx, at),
  revert: (tx, at, {details}) => syncAccusedPosition(tx, at, details.before),
})
