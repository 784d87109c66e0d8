import {can, type Deps, type Translate} from '#core'
import {type FileView, listFileViewsByRecord} from '#services/files'
import type {RecordTimeline} from '#services/history'
import {confirmButton, fact, type PageViewerContext, type PageViewerContextWithActor, pageHead} from '#web'
import {committeeCrumbs} from '../committee/committee.ts'
import type {CommitteeTable} from '../tables.ts'
import {buildDraftLetterView, buildOversightLetterView, describeReportingDuty} from './letter.page.ts'
import type {LetterWithDocument} from './letter.ts'
import {canReadLetterAnswers, listVisitRemarks, visitRemarkSubject} from './oversight.store.ts'
import {oversightYearPath, projectPath, projectSubject, splitVisitorNames, visitSubject} from './oversight.ts'
import {canWithdrawVisitRemark} from './remark.actions.ts'
import type {OversightProjectTable, OversightVisitTable} from './tables.ts'

/** Whether the user may edit the committee's oversight records. */
export const mayEditOversight = (
  {id, unitId}: CommitteeTable,
  {ability}: Pick<PageViewerContext, 'ability'>,
): boolean => can(ability, 'edit', projectSubject, {committeeId: id, unitId})

/** Whether the committee is still open and the user may edit its oversight records. */
export const canEditOversightNow = (committee: CommitteeTable, reader: PageViewerContext): boolean =>
  committee.closedOn === null && mayEditOversight(committee, reader)

type ProjectPageData = {
  committee: CommitteeTable
  project: OversightProjectTable
  visits: readonly OversightVisitTable[]
  letters: readonly LetterWithDocument[]
  drafts: readonly LetterWithDocument[]
  pictures: ReadonlyMap<string, FileView[]>
  remarksOn: VisitRemarkViews
  history: RecordTimeline
}

const pictureRemoval = (visit: string, id: string, name: string, t: Translate) =>
  confirmButton(
    {
      action: `${visit}/pictures/${id}/removal`,
      label: t('oversight.removePicture', {name}),
      what: t('oversight.removePictureWhat'),
      danger: true,
    },
    t,
  )

/** Builds `/oversight/:id`, the page of a project with its visits and letters. */
export function projectPage(read: ProjectPageData, reader: PageViewerContext) {
  const {committee, project, visits, letters, drafts, pictures, history} = read
  const {t} = reader
  const path = projectPath(project.id)
  const canEdit = canEditOversightNow(committee, reader)
  return {
    ...pageHead(project.name, ...committeeCrumbs(committee, t), {
      label: t('oversight.title'),
      href: oversightYearPath(committee.id, project.fiscalYear),
    }),
    lead: project.agency,
    addVisit: canEdit ? `${path}/visits/new` : null,
    menu: canEdit
      ? [
          {label: t('oversight.advice.title'), href: `${path}/advice`, icon: 'mail'},
          {label: t('oversight.change.title'), href: `${path}/edit`, icon: 'pencil'},
          ...(visits.length + letters.length + drafts.length === 0
            ? [{label: t('oversight.removal.title'), href: `${path}/removal`, icon: 'trash'}]
            : []),
        ]
      : [],
    visits: visits.map((visit) => ({
      id: visit.id,
      visitedOn: visit.visitedOn,
      visitors: splitVisitorNames(visit.visitors).join(', '),
      observations: visit.observations,
      remarks: read.remarksOn(visit),
      pictures: pictures.get(visit.id) ?? [],
      removals: canEdit
        ? (pictures.get(visit.id) ?? []).map(({id, name}) => pictureRemoval(`${path}/visits/${visit.id}`, id, name, t))
        : [],
      duty: describeReportingDuty(visit, read, canEdit, t),
      edit: canEdit ? `${path}/visits/${visit.id}` : null,
    })),
    drafts: drafts.map((draft) => buildDraftLetterView(draft, project, canEdit, t)),
    letters: letters.map((letter) => ({
      ...buildOversightLetterView(letter, project, canEdit, t),
      ...(!canReadLetterAnswers(reader.ability, project.id) && {reply: null}),
    })),
    reason: project.reason,
    facts: [
      fact(t('list.fiscalYear'), t('date.fy', {year: project.fiscalYear})),
      fact(t('oversight.field.agency'), project.agency),
      fact(t('oversight.field.budgetSource'), project.budgetSource),
      fact(
        t('oversight.field.budget'),
        project.budget === null ? null : t('oversight.amount', {amount: project.budget}),
      ),
    ],
    showsBookkeeping: mayEditOversight(committee, reader),
    history: history.events,
  }
}

/**
 * Loads the members' remarks on a project's visits.
 * @returns a function that builds the model of the `_remarks` partial for one visit
 */
export async function loadVisitRemarkViews(
  deps: Deps,
  committee: CommitteeTable,
  projectId: string,
  reader: PageViewerContextWithActor,
) {
  const {t} = reader
  const all = await listVisitRemarks(deps.db, projectId)
  const ids = all.map(({id}) => id)
  const pictures = await listFileViewsByRecord(deps, visitRemarkSubject, ids, t)
  const isOpen = committee.closedOn === null
  return (visit: OversightVisitTable) => {
    const path = `${projectPath(projectId)}/visits/${visit.id}/remarks`
    const key = can(reader.ability, 'edit', visitSubject, visit) ? 'enter' : 'form.add.title'
    return {
      add: isOpen ? {href: path, label: t(`visitRemark.${key}`)} : null,
      items: all
        .filter(({visitId}) => visitId === visit.id)
        .map((remark) => {
          const withdrawal = {
            action: `${path}/${remark.id}/withdrawal`,
            label: t('visitRemark.withdraw'),
            what: t('visitRemark.withdrawWhat'),
            danger: true as const,
          }
          return {
            id: remark.id,
            name: remark.memberName,
            at: remark.recordedAt,
            text: remark.text,
            pictures: pictures.get(remark.id) ?? [],
            withdraw: isOpen && canWithdrawVisitRemark(remark, visit, reader) ? confirmButton(withdrawal, t) : null,
          }
        }),
    }
  }
}

type VisitRemarkViews = Awaited<ReturnType<typeof loadVisitRemarkViews>>
