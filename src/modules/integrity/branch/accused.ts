// The steps for an accused who transfers, leaves the service or dies before the case is decided (DP-24, DS-09).

import {listExpectedDepartures, loadOfficialPositionsOnDate} from '#modules/personnel'
import {formatDay} from '#thai'
import {alertCaseEndedWithoutSignature} from '../docket/oversight.ts'
import {deriveProceedingsState, isAwaitingScreening, isUndecidedCase} from '../docket/state.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {formatDisciplinaryAuthority} from '../power/commander.ts'
import {
  buildAccusedPositionQuestions,
  parseAccusedPositionInput,
  pickAccusedPositionDetails,
  syncAccusedPosition,
} from '../power/post.ts'
import {findDisciplinaryAuthority} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {formatNamePositionAndAgency, thai} from '../step/paper.ts'
import {type DocketSnapshot, type DocketStepContext, defineStepKind, markStepAsOptionalIf} from '../step/step.ts'
import {findAccusedLeavingDate} from './basis.ts'

export function isCaseAwaitingOutcome(now: Omit<DocketSnapshot, 'today'>): boolean {
  const state = deriveProceedingsState(now)
  return (
    now.docket.kind === 'complaint' && (isAwaitingScreening(state) || isUndecidedCase(state) || state === 'to-send-on')
  )
}

const statusStepDefaults = {
  area: 'branch',
  about: 'accused',
  by: 'edit',
  letter: 'optional',
  words: 'optional',
  files: 'optional',
  own: ['onDay', 'letter'],
  // This date effectively means 'no earliest date'. The accused may have transferred, left or died long before the
  // complaint arrived.
  earliest: () => '1957-01-01',
} as const

const accusedOfficialIds = ({who}: DocketStepContext) => (who?.officialId ? [who.officialId] : [])

/**
 * Returns the accused's position in the docket (`before`) and in the personnel register (`now`). They are equal if the
 * register shows no relevant change.
 */
async function loadPositionChange(at: DocketStepContext) {
  const before = pickAccusedPositionDetails(at.who as AccusedTable)
  const [posting] = await loadOfficialPositionsOnDate(at.db, accusedOfficialIds(at), at.today)
  return {before, now: posting && isDifferentPosition(before, posting) ? pickAccusedPositionDetails(posting) : before}
}

type PositionColumns = Pick<AccusedTable, 'agencyId' | 'positionType' | 'positionLevel' | 'personnelType'>

export const isDifferentPosition = (one: PositionColumns, other: PositionColumns): boolean =>
  (['agencyId', 'positionType', 'positionLevel', 'personnelType'] as const).some((part) => one[part] !== other[part])

export const accusedTransferredStep = defineStepKind({
  ...statusStepDefaults,
  kind: 'accused-moved',
  when: (now) => markStepAsOptionalIf(isCaseAwaitingOutcome(now) && findAccusedLeavingDate(now) === null),
  asks: async (at) => ({
    ...buildAccusedPositionQuestions((await loadPositionChange(at)).now),
    commander: ask.optionalText(240, {help: 'branch.accused-moved.commanderHelp'}),
  }),
  async details(at, input, refuse) {
    const {before, now} = await loadPositionChange(at)
    const post = parseAccusedPositionInput(input, [now, before], refuse)
    const stillOurs = findDisciplinaryAuthority(post).holder === 'governor'
    return {
      commander: (!stillOurs && input.commander) || formatDisciplinaryAuthority(post, thai),
      stillOurs,
      before,
      post,
    }
  },
  says: ({who}, {details}, answers) => [
    {label: 'branch.accused-moved.before', value: formatNamePositionAndAgency({...(who as AccusedTable), name: ''})},
    ...answers.filter(({label}) => !label.endsWith('.commander')),
    {label: 'power.commander', value: details.commander},
  ],
  done: (tx, at) => syncAccusedPosition(tx, at),
  revert: (tx, at, {details}) => syncAccusedPosition(tx, at, details.before),
})

export const accusedLeftServiceStep = defineStepKind({
  ...statusStepDefaults,
  kind: 'accused-left',
  when: (now) => markStepAsOptionalIf(isCaseAwaitingOutcome(now) && findAccusedLeavingDate(now) === null),
  async asks(at) {
    const [known] = (await listExpectedDepartures(at.db, accusedOfficialIds(at), at.today)).filter(
      ({on, how}) => how !== 'moved' && on !== null && on <= at.today,
    )
    return {
      onDay: ask.dateQuestion({first: known?.on ? formatDay(known.on, 'th', 'numeric') : ''}),
      how: ask.singleChoice(ask.translatedChoices('branch.how', ['resigned', 'retired', 'other']), {
        first: known?.how ?? '',
      }),
    }
  },
  details: (_at, {how}) => ({how}),
})

export const accusedDiedStep = defineStepKind({
  ...statusStepDefaults,
  kind: 'accused-died',
  letter: 'required',
  when: (now) => markStepAsOptionalIf(isCaseAwaitingOutcome(now)),
  asks: () => ({onDay: ask.dateQuestion()}),
  details: () => ({}),
  done: alertCaseEndedWithoutSignature,
})
