import {literalMessage} from '#services/briefing'
import type {Task, TaskLoader} from '#services/tasks'
import {programmePath} from '../programme/procedure.ts'
import {programmePreparerIds, programmeState} from '../programme/programme-review.ts'
import {listProgrammesWithSignOffs, listWorkingPapersToReview} from './to-review.store.ts'
import {paperReviewsPath, workingPaperAuthorIds, workingPaperPath} from './working-paper.ts'

export const reviewTasks: TaskLoader = async ({db}, {actor, ability}) => {
  const {accountId} = actor
  const [signed, prepared] = await Promise.all([
    listProgrammesWithSignOffs(db, ability),
    listWorkingPapersToReview(db, ability),
  ])
  const programmes = signed.filter(
    (each) => programmeState(each) === 'submitted' && !programmePreparerIds(each).includes(accountId),
  )
  const returned = signed.filter(
    (each) =>
      programmeState(each) === 'returned' &&
      each.signOffs.findLast(({role}) => role === 'preparer')?.accountId === accountId,
  )
  const programmeTask = ({id, title}: (typeof signed)[number], what: string, notice: 'decide' | 'returned'): Task => ({
    label: {key: `programme.tile.${what}`},
    about: {key: 'myWork.within', values: {title}},
    href: programmePath(id),
    notice,
  })
  const papers = prepared.filter((paper) => !workingPaperAuthorIds(paper).includes(accountId))
  return [
    ...programmes.map((each) => programmeTask(each, 'review', 'decide')),
    ...returned.map((each) => programmeTask(each, 'returned', 'returned')),
    ...[...Map.groupBy(papers, ({engagementId}) => engagementId)].map(([id, some]) => ({
      // The label's values include the title, because notifications use these values to distinguish the tasks of
      // different engagements.
      label: {key: 'paper.tile.review', values: {title: some[0]?.title ?? ''}},
      about: {key: 'myWork.within', values: {title: some[0]?.title ?? ''}},
      count: some.length,
      items: some.map((paper) => ({
        about: literalMessage(`${paper.reference} ${paper.paperTitle} · ${paper.title}`),
        form: workingPaperPath(paper),
      })),
      // The form for all papers leaves out those with open notes.
      href: some[0] && some.every(({openNoteId}) => openNoteId) ? workingPaperPath(some[0]) : paperReviewsPath(id),
      notice: 'decide' as const,
    })),
  ]
}
