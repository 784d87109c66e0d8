import {can, type Translate} from '#core'
import {type Day, formatDay, fullName} from '#thai'
import {type FormState, formPage} from '#web'
import {type Agency, agencyOptions} from '../agencies.ts'
import type {AuditorRow} from '../auditor/auditor.store.ts'
import {auditorPath, auditorsPath} from '../auditor/auditor.ts'
import type {PageReader} from '../reader.ts'
import type {KinRow} from './auditor-kin.store.ts'
import {kinPath, relations} from './auditor-kin.ts'

const above = (auditor: AuditorRow, t: Translate) => [
  {label: t('audit.auditors.title'), href: auditorsPath},
  {label: fullName(auditor), href: auditorPath(auditor.id)},
]

/** The relatives of an auditor who work at agencies. */
export function kinPage(auditor: AuditorRow, rows: readonly KinRow[], {ability, t}: PageReader) {
  const path = kinPath(auditor.id)
  const keeps = can(ability, 'edit', 'AuditorKin', {officialId: auditor.id, unitId: auditor.unitId})
  return {
    title: t('team.kinPage.title'),
    crumbs: [...above(auditor, t), {label: t('team.kinPage.title'), href: null}],
    lead: t('team.kinPage.lead'),
    items: rows.map(({id, relation, name, agencyName, post, endedOn}) => ({
      id,
      name,
      relation: t(`team.relation.${relation}`),
      agency: agencyName,
      post,
      endedOn,
      end: keeps && endedOn === null ? `${path}/${id}/end` : null,
    })),
    next: null,
    total: rows.length,
    add: keeps ? `${path}/new` : null,
    empty: {why: t('team.kinPage.none'), todo: t('team.kinPage.noneTodo'), action: null},
  }
}

function kinFormPage(auditor: AuditorRow, key: string, place: string, version: number, t: Translate) {
  const back = kinPath(auditor.id)
  return {
    title: t(`team.form.${key}.title`),
    lead: t(`team.form.${key}.lead`),
    verb: t(`team.form.${key}.submit`),
    above: [...above(auditor, t), {label: t('team.kinPage.title'), href: back}],
    action: `${back}${place}`,
    back,
    version,
  }
}

export const newKinForm = (auditor: AuditorRow, agencies: readonly Agency[], formState: FormState, t: Translate) =>
  formPage(
    kinFormPage(auditor, 'kin', '', 0, t),
    [
      {
        name: 'relation',
        kind: 'select',
        label: 'team.field.relation',
        options: relations.map((value) => ({value, label: t(`team.relation.${value}`)})),
      },
      {name: 'name', kind: 'text', label: 'team.field.kinName', max: 160},
      {name: 'agencyId', kind: 'select', label: 'team.field.agency', options: agencyOptions(agencies)},
      {name: 'post', kind: 'text', label: 'team.field.post', optional: true, max: 160},
    ],
    formState,
    t,
  )

export const kinEndForm = (auditor: AuditorRow, kin: KinRow, today: Day, formState: FormState, t: Translate) =>
  formPage(
    kinFormPage(auditor, 'kinEnd', `/${kin.id}/end`, kin.version, t),
    [{name: 'endedOn', kind: 'date', label: 'team.field.kinLastDay'}],
    formState,
    t,
    {endedOn: formatDay(today, 'th', 'numeric')},
  )
