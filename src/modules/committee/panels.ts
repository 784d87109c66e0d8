import type {PanelsFor} from '#web'
import {minutesPanels} from './minutes/minutes.panel.ts'
import {offerPanels} from './offer/offer.panel.ts'
import {oversightPanels} from './oversight/oversight.panel.ts'
import {resolutionLetterPanels} from './resolution/resolution-letter.panel.ts'
import {statisticsPanels} from './statistics/statistics.panel.ts'

/** What committees add to the pages of other records. */
export const panels: PanelsFor = async (...asked) => [
  ...(await offerPanels(...asked)),
  ...(await minutesPanels(...asked)),
  ...(await resolutionLetterPanels(...asked)),
  ...(await oversightPanels(...asked)),
  ...(await statisticsPanels(...asked)),
]
