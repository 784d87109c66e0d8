// The steps for an accused who transfers, leaves the service or dies before the case is decided (DP-24, DS-09).

import {leavingOf, postsHeldOn} from '#modules/personnel'
import {formatDay} from '#thai'
import {alertEnding} from '../docket/oversight.ts'
import {isUndecided, isUnscreened, stateOf} from '../docket/standing.ts'
import type {AccusedTable} from '../docket/tables.ts'
import {commanderOf} from '../power/commander.ts'
import {followPost, postAsks, postFromInput, postOf} from '../power/post.ts'
import {powerOver} from '../power/power.ts'
import * as ask from '../step/ask.ts'
import {thai, withPost} from '../step/paper.ts'
import {type At, type Now, possible, stepKind} from '../step/step.ts'
import {leftOn} from './basis.ts'

export function isPending(now: Omit<Now, 'today'>): boolean {
  const state = stateOf(now)
  return now.docket.kind === 'complaint' && (isUnscreened(state) || isUndecided(state) || state === 'to-send-on')
}

const change = {
  area: 'branch',
  about: 'accused',
  by: 'edit',
  letter: 'optional',
  words: 'optional',
  files: 'optional',
  own: ['onDay', 'letter'],
  // There is no real lower limit, because the event may have happened long before the complaint arrived.
  earliest: () => '1957-01-01',
} as const

const idsOf = ({who}: At) => (who?.officialId ? [who.officialId] : [])

/**
 * Returns the accused's position in the docket (`before`) and in the personnel register (`now`). They are equal if the
 * register shows no relevant change.
 */
async function postsOf(at: At) {
  const before = postOf(at.who as AccusedTable)
  const [posting] = await postsHeldOn(at.db, idsOf(at), at.today)
  return {before, now: posting && hasAnotherPost(before, posting) ? postOf(posting) : before}
}

type Posted = Pick<AccusedTable, 'agencyId' | 'positionType' | 'positionLevel' | 'personnelType'>

export const hasAnotherPost = (one: Posted, other: Posted): boolean =>
  (['agencyId', 'positionType', 'positionLevel', 'personnelType'] as const).some((part) => one[part] !== other[part])

export const accusedMoved = stepKind({
  ...change,
  kind: 'accused-moved',
  when: (now) => possible(isPending(now) && leftOn(now) === null),
  asks: async (at) => ({
    ...postAsks((await postsOf(at)).now),
    commander: ask.optionalText(240, {help: 'branch.accused-moved.commanderHelp'}),
  }),
  async details(at, input, refuse) {
    const {before, now} = await postsOf(at)
    const post = postFromInput(input, [now, before], refuse)
    const stillOurs = powerOver(post).holder === 'governor'
    return {commander: (!stillOurs && input.commander) || commanderOf(post, thai), stillOurs, before, post}
  },
  says: ({who}, {details}, answers) => [
    {label: 'branch.accused-moved.before', value: withPost({...(who as AccusedTable), name: ''})},
    ...answers.filter(({label}) => !label.endsWith('.commander')),
    {label: 'power.commander', value: details.commander},
  ],
  done: (tx, at) => followPost(tx, at),
  revert: (tx, at, {details}) => followPost(tx, at, details.before),
})

export const accusedLeft = stepKind({
  ...change,
  kind: 'accused-left',
  when: (now) => possible(isPending(now) && leftOn(now) === null),
  async asks(at) {
    const [known] = (await leavingOf(at.db, idsOf(at), at.today)).filter(
      ({on, how}) => how !== 'moved' && on !== null && on <= at.today,
    )
    return {
      onDay: ask.day({first: known?.on ? formatDay(known.on, 'th', 'numeric') : ''}),
      how: ask.one(ask.worded('branch.how', ['resigned', 'retired', 'other']), {first: known?.how ?? ''}),
    }
  },
  details: (_at, {how}) => ({how}),
})

export const accusedDied = stepKind({
  ...change,
  kind: 'accused-died',
  letter: 'required',
  when: (now) => possible(isPending(now)),
  asks: () => ({onDay: ask.day()}),
  details: () => ({}),
  done: alertEnding,
})
