// The page of one assigned task or oversight letter, with the request and its answer. Being its owner gives no access
// to the committee's other records.
import type {Translate} from '#core'
import type {FileView} from '#services/files'
import {lineChatMessagePath} from '#services/notifications'
import {type Day, formatDay} from '#thai'
import {type Crumb, fact, type PageViewerContext, pageHead, withQuery} from '#web'
import {agendaItemPath} from '../agenda/agenda-item.ts'
import {addresseeName, formatHandwrittenChangesNote} from '../oversight/letter.page.ts'
import {type LetterDocument, letterPrintPath} from '../oversight/letter.ts'
import {projectPath} from '../oversight/oversight.ts'
import {resolutionTaskPath, resolutionTasksPath} from '../register/register.ts'
import {resolutionSubject} from '../resolution/resolution.ts'
import {resolutionLettersPath} from '../resolution/resolution-letter.ts'
import type {AssignedLetter, AssignedTask} from './assignment.store.ts'
import {
  assignedLetterPath,
  assignedTaskPath,
  assignmentsPath,
  isLetterClosed,
  isOwnerKnownUnitOrOfficial,
  isTaskClosed,
} from './assignment.ts'

export const assignmentStates = {
  overdue: {tone: 'attention', label: 'resolutions.tasks.late'},
  waiting: {tone: 'info', label: 'assignment.state.waiting'},
  underway: {tone: 'info', label: 'assignment.state.underway'},
  done: {tone: 'good', label: 'assignment.state.done'},
} as const

export type AssignmentState = keyof typeof assignmentStates

type TaskProgress = Pick<AssignedTask, 'doneOn' | 'outcome' | 'dueOn'>

export function getTaskState({doneOn, outcome, dueOn}: TaskProgress, today: Day): AssignmentState {
  if (doneOn !== null) return 'done'
  if (dueOn !== null && dueOn < today) return 'overdue'
  return outcome === null ? 'waiting' : 'underway'
}

export const getLetterState = ({answeredOn, dueOn}: AssignedLetter, today: Day) =>
  getTaskState({doneOn: answeredOn, outcome: null, dueOn}, today)

const stateBadge = (state: AssignmentState, t: Translate) => ({
  tone: assignmentStates[state].tone,
  label: t(assignmentStates[state].label),
})

export const assignedTaskBadge = (task: TaskProgress, {today, t}: PageViewerContext) =>
  stateBadge(getTaskState(task, today), t)

export const assignmentCrumbs = (t: Translate): Crumb[] => [{label: t('assignment.many'), href: assignmentsPath}]

/**
 * What the user may do with a task or letter that a committee assigned, and the files attached to its answer. `reached`
 * lists the names of the people who see the assignment on their Today page. It is null unless the user is the
 * committee's secretary.
 */
type AssignmentAccess = {isOwner: boolean; readsRecord: boolean; reached: string[] | null; files: FileView[]}

const dueFact = (dueOn: Day | null, {lang, t}: PageViewerContext) =>
  fact(t('resolution.task.dueOn'), dueOn ? formatDay(dueOn, lang, 'short') : t('assignment.noDueDay'))

type Link = {text: string; href: string}

/** Builds the notice that shows the secretary whom Mukda reminds of an assignment, or warns that nobody is reminded. */
function buildReminderNotice(
  reached: string[],
  isOwned: boolean,
  path: string,
  dueOn: Day | null,
  links: Link[],
  t: Translate,
) {
  if (reached.length === 0) {
    const text = t(isOwned ? 'assignment.reach.noAccount' : 'assignment.reach.noOwner')
    return {tone: 'attention', title: t('assignment.reach.nobody'), text, items: links}
  }
  const line = {text: t('notice.line.other'), href: lineChatMessagePath('something', path, dueOn)}
  const text = t('assignment.reach.some', {names: reached.join(', ')})
  return {tone: 'info', title: null, text, items: [line, ...links]}
}

export type AssignedTaskPageData = AssignmentAccess & {
  task: AssignedTask
  resolution: {title: string; text: string} | null
}

/** Builds the page of an assigned task, `/assignments/tasks/:id`. */
export function assignedTaskPage(
  {task, resolution, isOwner, readsRecord, reached, files}: AssignedTaskPageData,
  reader: PageViewerContext,
) {
  const {t} = reader
  const {id, who, number, year, doneOn, outcome, answeredOn, answeredByName} = task
  const title = t('assignment.task')
  const path = assignedTaskPath(id)
  const isOpen = doneOn === null
  const correction = {
    label: t('resolutions.correction.title'),
    href: `${resolutionTaskPath(id)}/correction`,
    icon: 'pencil',
  }
  const history = {
    label: t('assignment.history'),
    href: withQuery('/trail', {subject: resolutionSubject, id: task.resolutionId}),
    icon: 'clock',
  }
  const letter = {
    text: t('assignment.reach.write'),
    href: withQuery(`${resolutionLettersPath(task.resolutionId)}/new`, {to: who}),
  }
  const answer = {label: t(isOpen ? 'assignment.form.task.title' : 'assignment.correct'), href: `${path}/answer`}
  const record = {label: t('resolutions.done.title'), href: resolutionTaskPath(id)}
  const meeting = t('meeting.named', {committee: task.committeeName, number, year})
  return {
    title,
    crumbs: [
      ...(isOwner ? assignmentCrumbs(t) : [{label: t('resolutions.tasks.title'), href: resolutionTasksPath}]),
      {label: who, href: null},
    ],
    badge: assignedTaskBadge(task, reader),
    secrecy: task.secrecy === 'open' ? null : {tone: 'attention', label: t(`agenda.secrecy.${task.secrecy}`)},
    action: isOwner && !isTaskClosed(task) ? answer : reached && isOpen ? record : null,
    menu: reached ? [correction, history] : [],
    reach:
      reached && isOpen
        ? buildReminderNotice(reached, isOwnerKnownUnitOrOfficial(task), path, task.dueOn, [letter], t)
        : null,
    request: {heading: t('assignment.what'), text: task.what, caveat: null, print: null},
    resolution,
    answer: outcome && {
      text: outcome,
      notes: [
        ...(doneOn ? [t('assignment.doneOn', {day: doneOn})] : []),
        answeredByName && answeredOn
          ? t('assignment.answeredBy', {name: answeredByName, day: answeredOn})
          : t('assignment.recordedBySecretary'),
      ],
    },
    files,
    facts: [
      fact(t('resolution.task.who'), who),
      dueFact(task.dueOn, reader),
      fact(t('assignment.from'), meeting, {
        href: readsRecord ? agendaItemPath({id: task.itemId, meetingId: task.meetingId}) : null,
      }),
      fact(t('resolutions.resolvedOn'), formatDay(task.heldOn, reader.lang, 'short')),
    ],
  }
}

export type AssignedLetterPageData = AssignmentAccess & {letter: AssignedLetter & LetterDocument}

/** Builds the page of an oversight letter and its answer, `/assignments/letters/:id`. */
export function assignedLetterPage(
  {letter, isOwner, readsRecord, reached, files}: AssignedLetterPageData,
  reader: PageViewerContext,
) {
  const {t} = reader
  const {id, projectName, answeredOn, answeredByName, answerLetter} = letter
  const title = t(letter.visitId ? 'oversight.notice.one' : 'oversight.advice.one')
  const path = assignedLetterPath(id)
  const project = projectPath(letter.projectId)
  const edit = `${project}/letters/${id}`
  const isOpen = answeredOn === null
  const answer = {label: t(isOpen ? 'assignment.form.letter.title' : 'assignment.correct'), href: `${path}/answer`}
  const record = {label: t(`oversight.answer.${isOpen ? 'title' : 'correct'}`), href: `${edit}/answer`}
  const withdrawal = {label: t('oversight.answerWithdrawal.title'), href: `${edit}/answer/withdrawal`, icon: 'trash'}
  return {
    ...pageHead(title, ...(isOwner ? assignmentCrumbs(t) : [{label: projectName, href: project}])),
    badge: stateBadge(getLetterState(letter, reader.today), t),
    secrecy: null,
    action: isOwner && !isLetterClosed(letter) ? answer : reached ? record : null,
    menu: reached
      ? [{label: t('oversight.letterChange.title'), href: edit, icon: 'pencil'}, ...(isOpen ? [] : [withdrawal])]
      : [],
    reach:
      reached && isOpen ? buildReminderNotice(reached, letter.ownerUnitId !== null, path, letter.dueOn, [], t) : null,
    request: {
      heading: t('oversight.field.text'),
      text: letter.text,
      caveat: formatHandwrittenChangesNote(letter, t),
      print: letter.document ? letterPrintPath(letter) : null,
    },
    resolution: null,
    answer: answeredOn && {
      text: letter.answer,
      notes: [
        ...(answerLetter ? [answerLetter] : []),
        answeredByName
          ? t('assignment.answeredBy', {name: answeredByName, day: answeredOn})
          : t('oversight.answeredOn', {on: answeredOn}),
      ],
    },
    files,
    facts: [
      fact(t('oversight.field.addressee'), addresseeName(letter, letter, t)),
      dueFact(letter.dueOn, reader),
      fact(t('assignment.from'), letter.committeeName),
      fact(t('oversight.field.name'), projectName, {href: readsRecord ? project : null}),
      fact(t('oversight.field.letter'), letter.letter),
      fact(t('oversight.field.sentOn'), formatDay(letter.sentOn, reader.lang, 'short')),
    ],
  }
}
