import {canSome} from '#core'
import type {PanelsFor} from '#web'
import {giftFromPaperPath, giftSubject} from '../gift/gift.ts'
import {interestSubject, interestsOfPath} from './interest.ts'

/** The way from an official's file to his interests. It does not tell whether he has any. */
export const interestsPanel: PanelsFor = async (_, {ability, actor}, {id}) =>
  canSome(ability, 'list', interestSubject)
    ? [
        {
          view: 'integrity/interest/way',
          model: {
            href: interestsOfPath(id),
            gift: canSome(ability, 'record', giftSubject) && actor.officialId !== id ? giftFromPaperPath(id) : null,
          },
        },
      ]
    : []
