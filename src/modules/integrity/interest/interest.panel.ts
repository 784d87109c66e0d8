import {canSome} from '#core'
import type {PanelsFor} from '#web'
import {interestSubject, interestsOfPath} from './interest.ts'

/** The way from an official's file to his interests. It does not tell whether he has any. */
export const interestsPanel: PanelsFor = async (_, {ability}, {id}) =>
  canSome(ability, 'list', interestSubject)
    ? [{view: 'integrity/interest/way', model: {href: interestsOfPath(id)}}]
    : []
