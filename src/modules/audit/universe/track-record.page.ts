import type {Translate} from '#core'
import {formatBaht} from '#thai'
import {type FormState, formPage} from '#web'
import {engagementPath} from '../engagement/engagement.ts'
import {findingPath} from '../finding/finding.ts'
import type {AuditableTable} from '../tables.ts'
import {auditablePath, universePath} from './auditable.ts'
import type {Audit, FoundByOthers, TrackRecord} from './track-record.ts'

const whenOf = ({fiscalYear, auditedOn}: Omit<Audit, 'open'>, t: Translate): string =>
  `${t('audit.year', {year: fiscalYear})} · ${auditedOn ? t('track.ended', {day: auditedOn}) : t('track.underWay')}`

/** The records behind 'last audited' and 'open findings', and what others found. */
export function trackCards({audits, others, othersAtAgency}: TrackRecord, t: Translate) {
  const found = ({id, title, source, money}: FoundByOthers) => ({
    title,
    href: findingPath(id),
    source: t(`followUp.source.${source}`),
    about: t(others.some((each) => each.id === id) ? 'track.aboutThing' : 'track.aboutAgency'),
    money: money > 0 ? formatBaht(money) : null,
  })
  return {
    audits: audits
      .toSorted((a, b) => b.fiscalYear - a.fiscalYear || (a.id < b.id ? 1 : -1))
      .map((audit) => ({
        title: audit.title,
        href: engagementPath(audit.id),
        when: whenOf(audit, t),
        open: audit.open,
      })),
    others: [...new Map([...others, ...othersAtAgency].map((each) => [each.id, each])).values()].map(found),
  }
}

type Tying = {thing: AuditableTable; offered: Omit<Audit, 'open'>[]; tied: string[]}

export function tieForm({thing, offered, tied}: Tying, formState: FormState, t: Translate) {
  const back = auditablePath(thing.id)
  const was = formState.values ? [formState.values.was ?? []].flat() : tied
  const options = offered.map((audit) => ({value: audit.id, label: audit.title, help: whenOf(audit, t)}))
  return formPage(
    {
      title: t('track.tie.title'),
      lead: t(offered.length > 0 ? 'track.tie.lead' : 'track.tie.none', {name: thing.name}),
      verb: t('track.tie.submit'),
      above: [
        {label: t('audit.universe.title'), href: `${universePath}?year=${thing.fiscalYear}`},
        {label: thing.name, href: back},
      ],
      action: `${back}/audits`,
      back,
      hidden: was.map((value) => ({name: 'was', value})),
    },
    [{name: 'engagements', kind: 'checkboxes', label: 'track.tie.engagements', optional: true, options}],
    formState,
    t,
    {engagements: tied},
  )
}
