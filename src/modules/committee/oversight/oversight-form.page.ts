import {acceptedFiles} from '#lib/file-kinds'
import {formatBaht, formatDay} from '#thai'
import {type FieldDefinition, type FormState, formPage} from '#web'
import {committeePath, committeesPath} from '../committee/committee.ts'
import type {PageReader} from '../committee/committees.page.ts'
import type {CommitteeTable} from '../tables.ts'
import {findings, namesIn, planPath, projectPath, yearPath} from './oversight.ts'
import type {OversightProjectTable, OversightVisitTable} from './tables.ts'

export const crumbsOf = (committee: CommitteeTable, {t}: Pick<PageReader, 't'>) => [
  {label: t('committee.many'), href: committeesPath},
  {label: committee.name, href: committeePath(committee.id)},
]

export const field = (
  name: string,
  kind: FieldDefinition['kind'],
  more: Partial<FieldDefinition> = {},
): FieldDefinition => ({name, kind, label: `oversight.field.${name}`, ...more})

const projectFields = [
  field('fiscalYear', 'number', {width: 'short'}),
  field('name', 'text', {max: 255}),
  field('agency', 'text', {help: 'oversight.field.agencyHelp', max: 255}),
  field('budgetSource', 'text', {help: 'oversight.field.budgetSourceHelp', optional: true, max: 255}),
  field('budget', 'money', {optional: true, width: 'medium'}),
  field('reason', 'textarea', {help: 'oversight.field.reasonHelp', optional: true, max: 8000, rows: 3}),
]

/** Adds a project to the plan of `year`. */
export function choiceForm(committee: CommitteeTable, year: number, formState: FormState, reader: PageReader) {
  const {t} = reader
  const back = yearPath(committee.id, year)
  const place = {
    title: t('oversight.choose.title'),
    lead: t('oversight.choose.lead'),
    verb: t('oversight.choose.submit'),
    above: [...crumbsOf(committee, reader), {label: t('oversight.title'), href: back}],
    action: planPath(committee.id),
    back,
  }
  return formPage(place, projectFields, formState, t, {fiscalYear: String(year)})
}

type Of = {committee: CommitteeTable; project: OversightProjectTable}

/** Title, address and buttons of a form about a project; its messages are `oversight.<form>`. */
export function placeOf({committee, project}: Of, form: string, action: string, reader: PageReader) {
  const {t} = reader
  const back = projectPath(project.id)
  return {
    title: t(`oversight.${form}.title`),
    lead: t(`oversight.${form}.lead`),
    verb: t(`oversight.${form}.submit`),
    above: [
      ...crumbsOf(committee, reader),
      {label: t('oversight.title'), href: yearPath(committee.id, project.fiscalYear)},
      {label: project.name, href: back},
    ],
    action: `${back}/${action}`,
    back,
  }
}

export function changeForm(of: Of, formState: FormState, reader: PageReader) {
  const {fiscalYear, name, agency, budgetSource, budget, reason, version} = of.project
  return formPage({...placeOf(of, 'change', 'edit', reader), version}, projectFields, formState, reader.t, {
    fiscalYear: String(fiscalYear),
    name,
    agency,
    budgetSource: budgetSource ?? '',
    budget: budget === null ? '' : formatBaht(budget),
    reason: reason ?? '',
  })
}

/** `members`: the names that can be ticked. `visit`: the one to be corrected, null for a new one. */
export function visitFormPage(
  of: Of & {members: readonly string[]; visit: OversightVisitTable | null},
  formState: FormState,
  reader: PageReader,
) {
  const {members, visit} = of
  const options = members.map((value) => ({value, label: value}))
  const fields = [
    field('visitedOn', 'date'),
    ...(options.length > 0 ? [field('members', 'checkboxes', {options, optional: true})] : []),
    field('others', 'textarea', {help: 'oversight.field.othersHelp', optional: true, max: 4000, rows: 2}),
    field('observations', 'textarea', {help: 'oversight.field.observationsHelp', max: 20_000, rows: 8}),
    field('found', 'radios', {
      options: findings.map((value) => ({value, label: reader.t(`oversight.found.${value}`)})),
    }),
    field('pictures', 'file', {optional: true, multiple: true, accept: acceptedFiles()}),
  ]
  if (visit === null) return formPage(placeOf(of, 'visit', 'visits', reader), fields, formState, reader.t)
  const went = namesIn(visit.visitors)
  const place = {...placeOf(of, 'visitChange', `visits/${visit.id}`, reader), version: visit.version}
  return formPage(place, fields, formState, reader.t, {
    visitedOn: formatDay(visit.visitedOn, reader.lang, 'numeric'),
    members: went.filter((name) => members.includes(name)),
    others: went.filter((name) => !members.includes(name)).join('\n'),
    observations: visit.observations,
    found: visit.found,
  })
}
