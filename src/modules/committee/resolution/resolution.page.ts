import {type Translate, translator} from '#core'
import {confirmButton, type PageViewerContextWithActor} from '#web'
import {agendaItemPath} from '../agenda/agenda-item.ts'
import {assignedTaskBadge} from '../assignment/assignment.page.ts'
import {assignedTaskPath, groupResolutionTasks} from '../assignment/assignment.ts'
import {meetingSubject} from '../meeting/meeting.ts'
import type {LiveMeeting} from '../meeting/meeting-file.ts'
import {describeItemOutcome, pickQuorumCounts} from '../meeting/now.page.ts'
import type {Seat} from '../meeting/seat.store.ts'
import {proceedingsItemPath} from '../proceedings/proceedings.ts'
import {resolutionTaskPath, sharedTaskCorrectionPath} from '../register/register.ts'
import {type calculateRoomQuorum, findOpenItemPresider} from '../room/sitting.ts'
import type {AgendaItemTable, ResolutionTaskTable} from '../tables.ts'
import {insertPenaltyInText, isDisciplinaryPenaltyItem} from './penalty.ts'
import type {VoteInput} from './resolution.fields.ts'
import {
  describeVoteInDocument,
  formatResolutionLines,
  formatResolutionText,
  getMinorityVote,
  hasUnfilledTemplatePlaceholder,
} from './resolution-wording.ts'
import type {BallotTable} from './tables.ts'
import {tallyVote, toVotesByMember, type VoteMethod, voteMethods} from './vote.ts'

/**
 * Returns the default text of an item's resolution: its proposal, or the template for its type. An item that confirms
 * minutes uses its title.
 */
export function defaultResolutionText(
  {proposal, kind, sourceSubject, sourceId, title}: AgendaItemTable,
  t: Translate,
): string {
  // For a disciplinary case, the item's proposal is not a usable resolution text, because it only asks the committee to
  // consider the case.
  if (proposal !== null && !isDisciplinaryPenaltyItem({kind, sourceId})) return proposal
  if (kind) return t(`agenda.model.${kind}`)
  return sourceSubject === meetingSubject ? title : ''
}

/**
 * Returns a confirmation prompt that shows a resolution's text as it will be printed. The prompt appears only if the
 * motion was defeated, or if the text still has an unfilled blank from its template.
 */
export function listVoteWarningsToConfirm(
  vote: Omit<VoteInput, 'penalty'> & Partial<VoteInput>,
  voters: readonly Seat[],
) {
  const ids = voters.map(({id}) => id)
  const counted = tallyVote({...vote, choices: toVotesByMember(vote)}, ids)
  if ('problems' in counted) return []
  const {tally} = counted
  const thai = translator('th')
  const carried = tally.carried ? 1 : 0
  const count = carried
    ? []
    : [describeVoteInDocument({...tally, carried, votesFor: tally.for, votesAgainst: tally.against})]
  const motion = insertPenaltyInText(vote.text ?? '', vote.penalty ?? null)
  const text = formatResolutionLines({text: motion, instead: vote.instead, carried}, count, thai).join('\n')
  return carried === 0 || text.includes('…') || hasUnfilledTemplatePlaceholder(text)
    ? [{key: 'resolution.willPrint', values: {text}}]
    : []
}

type VoteFormData = {
  row: LiveMeeting['row']
  item: AgendaItemTable
  way: VoteMethod
  voters: readonly Seat[]
  quorum: ReturnType<typeof calculateRoomQuorum>
}

/**
 * Builds the header of the voting form: tabs for the voting methods, and a notice about the quorum and the presider.
 */
export function buildVoteFormHeader({row, item, way, voters, quorum}: VoteFormData, t: Translate) {
  const presider = findOpenItemPresider(voters, item, row)
  return {
    ways: voteMethods.map((each) => ({
      label: t(`resolution.way.${each}`),
      href: `${agendaItemPath(item)}/resolution?way=${each}`,
      current: each === way,
    })),
    standing: {
      tone: quorum.holds ? 'info' : 'attention',
      title: t(quorum.holds ? 'room.quorumHolds' : 'room.quorumShort', pickQuorumCounts(quorum)),
      text: presider ? t('room.presides', {name: presider.name}) : t('room.problem.noPresider'),
      items: way === 'assent' ? [{text: t('resolution.assentAsks'), href: null}] : [],
    },
  }
}

/** The data for the card on an item's page that shows how the meeting decided the item. */
export type DecisionCardData = {
  sitting: LiveMeeting
  item: AgendaItemTable
  ballots: readonly BallotTable[]
  tasks: readonly ResolutionTaskTable[]
  /** Whether the minutes are confirmed, after which dissents can no longer be changed. */
  confirmed: boolean
}

/**
 * Builds the task lists of a resolution. `tasks` has one row for each owner, and `taskGroups` one row for each task.
 */
function taskLists(tasks: readonly ResolutionTaskTable[], canEdit: boolean, reader: PageViewerContextWithActor) {
  const lineOf = ({id, what, who, dueOn, doneOn, outcome}: ResolutionTaskTable) => ({
    what,
    who,
    dueOn,
    doneOn,
    outcome,
    href: assignedTaskPath(id),
    badge: assignedTaskBadge({doneOn, outcome, dueOn}, reader),
    correct: canEdit ? `${resolutionTaskPath(id)}/correction` : null,
  })
  const taskGroups = groupResolutionTasks(tasks).map((task) => {
    const {id, what, who, dueOn, rows} = task
    if (rows.length === 1) return {...lineOf(task), owners: null}
    const done = rows.filter(({doneOn}) => doneOn !== null).length
    return {what, who, dueOn, done, owners: rows.map(lineOf), correct: canEdit ? sharedTaskCorrectionPath(id) : null}
  })
  return {tasks: tasks.map(lineOf), taskGroups}
}

export function buildDecisionCard(
  {sitting, item, ballots, tasks, confirmed}: DecisionCardData,
  canEdit: boolean,
  reader: PageViewerContextWithActor,
) {
  const {t} = reader
  const resolution = sitting.resolutions.find(({itemId}) => itemId === item.id)
  if (!resolution) return null
  const nameOf = (member: string) => sitting.seats.find((seat) => seat.id === member)?.name ?? ''
  const path = agendaItemPath(item)
  const isCopy = resolution.way === 'minutes'
  const canEditVote = canEdit && !confirmed && !isCopy
  return {
    text: formatResolutionText(resolution, t),
    how: describeItemOutcome(sitting, item.id, t),
    way: t(`resolution.way.${resolution.way}`),
    quorum: isCopy ? null : t('resolution.quorum', {present: resolution.present, entitled: resolution.entitled}),
    ballots: ballots.map(({id, memberId, choice, reason, withoutReason}) => {
      const name = nameOf(memberId)
      return {
        name,
        choice: t(`resolution.choice.${choice}`),
        reason: withoutReason ? t('resolution.dissent.withoutReason') : reason,
        remove:
          canEditVote && (reason !== null || withoutReason)
            ? confirmButton(
                {
                  action: `${path}/dissents/${id}/removal`,
                  label: t('resolution.dissent.remove'),
                  what: t('resolution.dissent.removeWhat', {name}),
                  danger: true,
                },
                t,
              )
            : null,
      }
    }),
    ...taskLists(tasks, canEdit, reader),
    correct: canEditVote && sitting.row.state === 'ended' ? proceedingsItemPath(item) : null,
    reword: canEdit && isCopy ? `${path}/wording` : null,
    dissent: canEditVote && getMinorityVote(resolution).count > 0 ? `${path}/dissents` : null,
    task: canEdit ? `${path}/tasks` : null,
  }
}
