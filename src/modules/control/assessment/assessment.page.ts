import {type Action, can, type Reader} from '#core'
import {notFound} from '#lib'
import {formatDay} from '#thai'
import type {PageReader} from '#web'
import {assessmentPath, assessmentSubject, components, eachComponent, reportPath, reportSubject} from '../control.ts'
import {badgeOf, type Entry, factsOf, stepLink, type View} from '../page.ts'
import {reportById} from '../report/report.store.ts'
import {isOpen} from '../report/report.ts'
import type {AssessmentTable, RowTable} from '../tables.ts'
import {assessmentById, findingsOffered, wholeOf} from './assessment.store.ts'
import {gapsOf, isLate, uncopied} from './assessment.ts'

function rowEntry(row: RowTable, at: number, writes: boolean, {lang, t}: PageReader): Entry {
  const {
    process,
    risk,
    control,
    evaluation,
    remaining,
    improvement,
    owner,
    earlierImprovement,
    progressWords: progressText,
  } = row
  const href = `${assessmentPath(row.assessmentId)}/rows/${row.id}`
  const progress = row.progress && t(`control.progress.${row.progress}`)
  const dueOn = row.dueOn && formatDay(row.dueOn, lang, 'short')
  const payload = {
    risk,
    earlierImprovement,
    progress,
    progressWords: progressText,
    control,
    evaluation,
    remaining,
    improvement,
  }
  return {
    name: `${at + 1}. ${process}`,
    badge: evaluation === null && {tone: 'attention', label: t('control.unevaluated')},
    facts: factsOf({...payload, owner, dueOn}, t),
    ways: writes
      ? [stepLink('changeRow', href, t), !earlierImprovement && stepLink('removeRow', `${href}/removal`, t)]
      : [],
  }
}

export async function assessmentPage(db: Reader, assessment: AssessmentTable, reader: PageReader): Promise<View> {
  const {ability, today, t} = reader
  const {id, state, fiscalYear, returnedWords: returnedText, submittedOn} = assessment
  const [named, report, whole, findings] = await Promise.all([
    assessmentById(db, id),
    reportById(db, assessment.reportId),
    wholeOf(db, assessment),
    findingsOffered(db, ability, assessment),
  ])
  if (!named || !report) throw notFound()
  const may = (action: Action<'ControlAssessment'>) =>
    isOpen(report) && can(ability, action, assessmentSubject, assessment)
  const link = (name: string, path: string) => stepLink(name, `${assessmentPath(id)}/${path}`, t)
  const transcribes = may('transcribe') && state !== 'submitted'
  const isAgency = may('write') && state !== 'submitted'
  const writes = isAgency || transcribes
  const gaps = isAgency ? gapsOf(whole).map(({key, values}) => t(key, values)) : []
  const isBlank = components.every((name) => assessment[name] === null)
  const copies = isAgency && whole.earlier && (isBlank || uncopied(whole).some(({improvement}) => improvement))
  const isReady = isAgency && gaps.length === 0
  const offered = findings.map(({id, title}) => ({name: title, ways: [link('fromFinding', `findings/${id}`)]}))
  return {
    title: t('control.name.assessment', {agency: named.agency, fiscalYear}),
    badge: badgeOf(state, t),
    lead: submittedOn ? t('control.submittedOn', {day: submittedOn}) : t('control.agencyDue', {day: report.dueOn}),
    notices: [
      state === 'returned' && {tone: 'attention', title: t('control.field.returnedWords'), text: returnedText},
      isOpen(report) && isLate(assessment, report.dueOn, today) && {tone: 'attention', title: t('control.late')},
      !isOpen(report) && !submittedOn && {tone: 'info', title: t('control.problem.goneUp')},
      gaps.length > 0 && {tone: 'info', title: t('control.gaps'), items: gaps},
      isReady && !may('submit') && {tone: 'info', title: t('control.awaitsHead')},
    ],
    next: [
      copies && link('copy', 'copy'),
      isReady && may('submit') && link('submit', 'submission'),
      transcribes && link('letter', 'from-paper'),
    ],
    sections: [
      {
        id: 'components',
        title: t('control.form.4'),
        note: isBlank && t(submittedOn ? 'control.seeScan' : 'control.none.components'),
        facts: factsOf(
          eachComponent((name) => assessment[name]),
          t,
        ),
        ways: [writes && link('components', 'components')],
      },
      {
        id: 'rows',
        title: t('control.form.5'),
        note: whole.rows.length === 0 && t(submittedOn ? 'control.seeScan' : 'control.none.rows'),
        entries: whole.rows.map((row, at) => rowEntry(row, at, writes, reader)),
        ways: [
          writes && link('addRow', 'rows/new'),
          may('return') && state === 'submitted' && link('return', 'return'),
        ],
      },
      ...(writes && offered.length > 0 ? [{id: 'findings', title: t('control.findings'), entries: offered}] : []),
    ],
    prints: [
      {label: t('control.form.both'), href: `${assessmentPath(id)}/print`},
      can(ability, 'read', reportSubject, report) && {
        label: t('control.name.report', {fiscalYear}),
        href: reportPath(report.id),
      },
    ],
  }
}
