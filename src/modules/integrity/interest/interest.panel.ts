import {canSome} from '#core'
import type {PanelLoader} from '#web'
import {giftFromPaperPath, giftSubject} from '../gift/gift.ts'
import {interestSubject, officialInterestsPath} from './interest.ts'

/**
 * A panel that links from an official's personnel file to their private interests, without revealing whether any exist.
 */
export const interestsPanel: PanelLoader = async (_, {ability, actor}, {id}) =>
  canSome(ability, 'list', interestSubject)
    ? [
        {
          view: 'integrity/interest/way',
          model: {
            href: officialInterestsPath(id),
            gift: canSome(ability, 'record', giftSubject) && actor.officialId !== id ? giftFromPaperPath(id) : null,
          },
        },
      ]
    : []
