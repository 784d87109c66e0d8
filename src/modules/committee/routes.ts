import {serveBulkAction} from '#services/bulk-actions'
import type {PageRouteRegistrar} from '#web'
import {agendaRoutes, interestDeclarationRoutes} from './agenda/agenda-item.routes.ts'
import {agendaAttachmentRoutes} from './agenda/agenda-papers.routes.ts'
import {itemCopyRoutes} from './agenda/item-copy.routes.ts'
import {privateNoteRoutes} from './agenda/item-note.routes.ts'
import {packPageRoutes} from './agenda/pack-page.routes.ts'
import {assignmentRoutes} from './assignment/assignment.routes.ts'
import {committeeRoutes} from './committee/committee.routes.ts'
import {memberRoutes} from './committee/member.routes.ts'
import {seatingRoutes} from './committee/seating.routes.ts'
import {correctionRoutes} from './correction/correction.routes.ts'
import {pastMeetingRoutes, resolutionImportRoutes} from './from-paper/past-meeting.routes.ts'
import {meetingRoutes} from './meeting/meeting.routes.ts'
import {minutesRoutes} from './minutes/minutes.routes.ts'
import {proposedAgendaItemRoutes} from './offer/offer.routes.ts'
import {proposalRoutes} from './offer/proposal.routes.ts'
import {oversightLetterRoutes} from './oversight/letter.routes.ts'
import {oversightRoutes} from './oversight/oversight.routes.ts'
import {remarkRoutes} from './oversight/remark.routes.ts'
import {enclosureReaderRoutes} from './pack/enclosure-reader.routes.ts'
import {packRoutes} from './pack/pack.routes.ts'
import {proceedingsRoutes} from './proceedings/proceedings.routes.ts'
import {questionRoutes} from './question/question.routes.ts'
import {citationRoutes} from './register/citation.routes.ts'
import {resolutionRegisterRoutes} from './register/register.routes.ts'
import {bulkActions} from './register/task.bulk.ts'
import {orderRequestRoutes} from './resolution/order-request.routes.ts'
import {resolutionRoutes} from './resolution/resolution.routes.ts'
import {resolutionLetterRoutes} from './resolution/resolution-letter.routes.ts'
import {roomRoutes} from './room/room.routes.ts'
import {statisticsRoutes} from './statistics/statistics.routes.ts'

/** All pages of this module, in the order in which addresses are matched. */
export const routes: PageRouteRegistrar = (router, deps) => {
  memberRoutes(router, deps)
  seatingRoutes(router, deps)
  committeeRoutes(router, deps)
  statisticsRoutes(router, deps)
  proposedAgendaItemRoutes(router, deps)
  pastMeetingRoutes(router, deps)
  resolutionImportRoutes(router, deps)
  meetingRoutes(router, deps)
  agendaRoutes(router, deps)
  agendaAttachmentRoutes(router, deps)
  packRoutes(router, deps)
  packPageRoutes(router, deps)
  enclosureReaderRoutes(router, deps)
  privateNoteRoutes(router, deps)
  itemCopyRoutes(router, deps)
  questionRoutes(router, deps)
  interestDeclarationRoutes(router, deps)
  proposalRoutes(router, deps)
  roomRoutes(router, deps)
  proceedingsRoutes(router, deps)
  correctionRoutes(router, deps)
  for (const action of bulkActions) serveBulkAction(router, deps, action)
  resolutionRegisterRoutes(router, deps)
  assignmentRoutes(router, deps)
  citationRoutes(router, deps)
  orderRequestRoutes(router, deps)
  resolutionRoutes(router, deps)
  resolutionLetterRoutes(router, deps)
  minutesRoutes(router, deps)
  oversightRoutes(router, deps)
  remarkRoutes(router, deps)
  oversightLetterRoutes(router, deps)
}
