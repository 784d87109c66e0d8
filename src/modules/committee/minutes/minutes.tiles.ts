import {canSome, type Module} from '#core'
import {tilesOf} from '#services/tasks'
import {seatsOn} from '../meeting/seat.store.ts'
import {minutesUnanswered, minutesUnremarked} from './minutes.store.ts'
import {minutesPath, minutesSubject} from './minutes.ts'

const remarksToAnswer: NonNullable<Module['tiles']> = async ({db}, {ability}) => {
  if (!canSome(ability, 'edit', minutesSubject)) return []
  return (await minutesUnanswered(db, ability)).map(({meetingId, ...values}) => ({
    label: {key: 'minutes.remarkTile'},
    about: {key: 'meeting.named', values},
    count: null,
    href: `${minutesPath(meetingId)}#remarks`,
    tone: 'due' as const,
  }))
}

/** Asks a member to look over minutes that were sent to him, until he has made a remark. */
const minutesToRead: NonNullable<Module['tiles']> = async ({db}, {ability, actor}) => {
  const {accountId} = actor
  if (accountId === null || !canSome(ability, 'comment', minutesSubject)) return []
  const waiting = await minutesUnremarked(db, ability, accountId)
  const seats = await Promise.all(waiting.map(({committeeId, heldOn}) => seatsOn(db, committeeId, heldOn)))
  return waiting.flatMap(({meetingId, committeeId: _, heldOn: __, ...values}, at) => {
    // only members of that day may remark
    if (!seats[at]?.some((seat) => seat.accountId === accountId)) return []
    return [
      {
        label: {key: 'minutes.tile'},
        about: {key: 'meeting.named', values},
        count: null,
        href: minutesPath(meetingId),
        tone: 'due' as const,
      },
    ]
  })
}

/** Tells the secretary of remarks on minutes until he has answered them, and asks members to look minutes over. */
export const minutesTiles = tilesOf(remarksToAnswer, minutesToRead)
