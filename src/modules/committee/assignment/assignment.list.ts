// The tasks and letters that the reader must answer, the open ones first. Completed ones are included, so that their
// answers can be corrected.
import {canSome} from '#core'
import {buildListExportEvent, defineList, type ListRequest, notApplicable} from '#services/lists'
import type {Day} from '#thai'
import {committeeColumn} from '../meeting/list-parts.ts'
import {type AssignmentState, assignmentStates, getLetterState, getTaskState} from './assignment.page.ts'
import {listOwnAssignedLetters, listOwnAssignedTasks} from './assignment.store.ts'
import {
  assignedLetterPath,
  assignedTaskPath,
  assignmentsPath,
  oversightLetterSubject,
  resolutionTaskSubject,
  truncateToOneLine,
} from './assignment.ts'

type Row = {
  id: string
  href: string
  name: string
  committeeName: string
  source: string
  dueOn: Day | null
  state: AssignmentState
}

async function readAssignments({deps: {db}, ability, today, t}: ListRequest): Promise<Row[]> {
  const tasks = (await listOwnAssignedTasks(db, ability)).map((task) => ({
    ...task,
    href: assignedTaskPath(task.id),
    name: task.secrecy === 'open' ? truncateToOneLine(task.what) : t('assignment.secretTask'),
    source: t('meeting.number', {number: task.number, year: task.year}),
    state: getTaskState(task, today),
  }))
  const letters = (await listOwnAssignedLetters(db, ability)).map((letter) => ({
    ...letter,
    href: assignedLetterPath(letter.id),
    name: letter.projectName,
    source: letter.letter,
    state: getLetterState(letter, today),
  }))
  return [...tasks, ...letters].sort((one, other) => Number(one.state === 'done') - Number(other.state === 'done'))
}

export const assignmentList = defineList<Row>({
  path: assignmentsPath,
  title: 'assignment.many',
  allows: (ability) =>
    canSome(ability, 'answer', resolutionTaskSubject) || canSome(ability, 'answer', oversightLetterSubject),
  isGrouped: true,
  exports: true,
  async open(request) {
    const {deps, purpose, t} = request
    return {
      columns: [
        {name: 'name', label: t('assignment.one'), value: (row) => row.name, sortOnly: true, width: 'widest'},
        {...committeeColumn(t), under: 'name'},
        {name: 'source', label: t('assignment.from'), value: (row) => row.source, sortOnly: true, under: 'name'},
        {
          name: 'dueOn',
          label: t('resolution.task.dueOn'),
          kind: 'day',
          value: (row) => row.dueOn ?? notApplicable,
          notApplicableLabel: t('assignment.noDueDay'),
        },
        {
          name: 'state',
          label: t('assignment.field.state'),
          value: (row) => row.state,
          valueLabel: (key) =>
            Object.hasOwn(assignmentStates, key) ? t(assignmentStates[key as AssignmentState].label) : key,
          order: Object.keys(assignmentStates),
          tone: (row) => assignmentStates[row.state].tone,
        },
      ],
      readAll: () => readAssignments(request),
      href: (row) => row.href,
      page: () => ({lead: t('assignment.lead'), empty: {why: t('assignment.none'), todo: t('assignment.noneTodo')}}),
      ...(purpose === 'export' && {
        exportEventOf: await buildListExportEvent(deps.db, 'committee.assignments.exported'),
      }),
    }
  },
})
