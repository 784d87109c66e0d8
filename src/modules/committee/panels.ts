import type {PanelLoader} from '#web'
import {meetingMemberPanels} from './meeting/members.panel.ts'
import {minutesPanels} from './minutes/minutes.panel.ts'
import {loadAgendaProposalPanels, memberProposalPanels} from './offer/offer.panel.ts'
import {oversightPanels} from './oversight/oversight.panel.ts'
import {questionPanels} from './question/question.panel.ts'
import {orderRequestPanels} from './resolution/order-request.ts'
import {resolutionLetterPanels} from './resolution/resolution-letter.panel.ts'
import {statisticsPanels} from './statistics/statistics.panel.ts'

/**
 * Loads the panels that the committee module adds to record pages, such as those for proposed agenda items and minutes.
 */
export const panels: PanelLoader = async (...args) => [
  ...(await loadAgendaProposalPanels(...args)),
  ...(await minutesPanels(...args)),
  ...(await resolutionLetterPanels(...args)),
  ...(await orderRequestPanels(...args)),
  ...(await oversightPanels(...args)),
  ...(await statisticsPanels(...args)),
  ...(await questionPanels(...args)),
  ...(await meetingMemberPanels(...args)),
  ...(await memberProposalPanels(...args)),
]
