// The view model of `control/page`, the template shared by this module's record pages: next steps, sections, and the
// history beside them.

import type {Deps, Translate} from '#core'
import {decisionPath, decisionStateBadge, findLastSignerComment, listRecordDecisions} from '#services/approvals'
import {loadTimeline, toHistoryViewModel} from '#services/history'
import {type Ctx, loadRecordPanels, show, translatorFor} from '#web'
import {controlHomeCrumb} from './forms.ts'
import type {AssessmentTable, ReportTable, ReviewTable, RiskPlanTable} from './tables.ts'

type Badge = {tone: string; label: string}
export type ControlPageLink = {label: string; href: string}
type Fact = {label: string; value: string}
type Maybe<T> = T | false | null | undefined

/** One list item in a section of the page. `ways` holds its action links. */
export type ControlPageEntry = {
  name: string
  href?: string
  badge?: Maybe<Badge>
  facts?: Fact[]
  ways?: Maybe<ControlPageLink>[]
}
export type ControlPageSection = {
  id: string
  title: string
  note?: Maybe<string>
  facts?: Fact[]
  entries?: ControlPageEntry[]
  ways?: Maybe<ControlPageLink>[]
}
export type ControlPageNotice = {tone: string; title: string; text?: string | null; items?: string[]}

const compact = <T>(all: Maybe<T>[] = []): T[] => all.filter((each): each is T => Boolean(each))

export const buildControlSectionView = ({
  note,
  facts = [],
  entries = [],
  ways: links,
  ...section
}: ControlPageSection) => ({
  ...section,
  hasBody: Boolean(note) || facts.length + compact(links).length > 0,
  note: note || null,
  facts,
  ways: compact(links),
  entries: entries.map(({name, href = null, badge, facts = [], ways: links}) => ({
    ...{name, href, facts},
    badge: badge || null,
    ways: compact(links),
  })),
})

type State = (AssessmentTable | RiskPlanTable | ReportTable | ReviewTable)['state']

const tones: Record<State, string> = {
  ...{draft: 'neutral', collecting: 'neutral', returned: 'attention', void: 'attention'},
  ...{merged: 'info', reviewed: 'info', proposed: 'info', reporting: 'info'},
  ...{submitted: 'good', signed: 'good', sent: 'good', approved: 'good'},
}

export const controlStateBadge = (state: State, t: Translate): Badge => ({
  tone: tones[state],
  label: t(`control.state.${state}`),
})

/** Converts field values to label and value pairs for display, and omits empty values. */
export const toLabelledFacts = (values: Record<string, Maybe<string>>, t: Translate): Fact[] =>
  Object.entries(values).flatMap(([name, value]) => (value ? [{label: t(`control.field.${name}`), value}] : []))

/** Builds the hyperlink to one of this module's forms, labelled with the form's title. */
export const buildControlFormLink = (name: string, href: string, t: Translate): ControlPageLink => ({
  label: t(`control.step.${name}.title`),
  href,
})

export type ControlPageView = {
  title: string
  badge: Badge
  lead: string
  way?: {place: number; label: string; done: boolean; current: boolean; on: string | null}[]
  notices: Maybe<ControlPageNotice>[]
  next: Maybe<ControlPageLink>[]
  sections: ControlPageSection[]
  prints: Maybe<ControlPageLink>[]
}

/** Loads a record's approval requests, with the reason if the latest one was returned or rejected. */
async function approvalRequestsOf({db}: Deps, subject: string, id: string, t: Translate) {
  const all = await listRecordDecisions(db, subject, id)
  const [last] = all
  const back = last && (last.state === 'returned' || last.state === 'rejected')
  return {
    cameBack: back && {tone: 'attention', title: t('control.cameBack'), text: await findLastSignerComment(db, last.id)},
    papers: all.map(({id, title, state, proposedOn, closedOn}) => ({
      ...{title, proposedOn, closedOn},
      href: decisionPath(id),
      badge: decisionStateBadge(state, t),
    })),
  }
}

export async function showControlRecord(
  ctx: Ctx,
  deps: Deps,
  subject: string,
  record: {id: string; version: number},
  view: ControlPageView,
) {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const {id, version} = record
  const [panels, history, {papers, cameBack}] = await Promise.all([
    loadRecordPanels(deps, caller, {subject, id}, lang),
    loadTimeline(deps, caller, subject, id, lang, 8),
    approvalRequestsOf(deps, subject, id, t),
  ])
  const model = {
    ...{...view, id, version, panels, papers},
    crumbs: [controlHomeCrumb(t), {label: view.title, href: null}],
    way: view.way ?? null,
    notices: compact<ControlPageNotice>([cameBack, ...view.notices]).map(({text = null, items = [], ...notice}) => ({
      ...{...notice, text},
      items: items.map((text) => ({text, href: null})),
    })),
    next: compact(view.next),
    prints: compact(view.prints),
    sections: view.sections.map(buildControlSectionView),
    ...toHistoryViewModel(history),
  }
  show(ctx, deps, 'control/page', model)
}
