import {can} from '#core'
import {levelOf, levelsFrom} from '#modules/audit'
import {formatDay} from '#thai'
import type {PageReader} from '#web'
import {planPath, planSubject} from '../control.ts'
import {badgeOf, type Entry, factsOf, stepLink, type View} from '../page.ts'
import type {PlanTable, RiskTable} from '../tables.ts'
import {isAhead, levelText} from './plan.paper.ts'
import {hasBegun} from './plan.ts'

const tones = {high: 'attention', medium: 'info', low: 'neutral'}

export function planPage(plan: PlanTable, risks: RiskTable[], {ability, lang, today, t}: PageReader): View {
  const {id, state, fiscalYear, approvedOn, reportedOn} = plan
  const canEdit = can(ability, 'edit', planSubject, plan)
  const drafts = canEdit && state === 'draft'
  const revises = canEdit && state === 'approved'
  const follows = revises && hasBegun(plan, today)
  const link = (name: string, path: string) => stepLink(name, `${planPath(id)}/${path}`, t)
  const short = (day: string | null) => day && formatDay(day, lang, 'short')
  const entry = ({process, measure, owner, progressWords: progressText, ...it}: RiskTable): Entry => ({
    name: it.risk,
    badge: {tone: tones[levelOf(it).level], label: levelText(it.likelihood, it.impact, t) ?? ''},
    facts: factsOf(
      {
        ...{kind: t(`control.kind.${it.kind}`), process, response: t(`control.response.${it.response}`), measure},
        ...{
          owner,
          dueOn: short(it.dueOn),
          progress: it.progress && t(`control.progress.${it.progress}`),
          progressWords: progressText,
        },
        levelAfter: levelText(it.likelihoodAfter, it.impactAfter, t),
      },
      t,
    ),
    ways: [
      drafts && link('changeRisk', `risks/${it.id}`),
      drafts && link('removeRisk', `risks/${it.id}/removal`),
      follows && link('result', `risks/${it.id}/result`),
    ],
  })
  const unreported = risks.filter(({progress}) => progress === null).length
  return {
    title: t('control.name.plan', {fiscalYear}),
    badge: badgeOf(state, t),
    lead: t('control.planLead', {
      all: risks.length,
      corruption: risks.filter(({kind}) => kind === 'corruption').length,
    }),
    notices: [
      revises && !follows && {tone: 'info', title: t('control.problem.yearNotBegun')},
      follows && unreported > 0 && {tone: 'info', title: t('control.unreported', {number: unreported})},
    ],
    next: [
      drafts && risks.length > 0 && link('proposePlan', 'proposal'),
      follows && unreported === 0 && isAhead('results', plan, risks) && link('proposeResults', 'results'),
    ],
    sections: [
      {
        id: 'risks',
        title: t('control.risks'),
        note: risks.length === 0 ? t('control.none.risks') : t('control.levels', levelsFrom),
        facts: factsOf({approvedOn: short(approvedOn), reportedOn: short(reportedOn)}, t),
        entries: risks.map(entry),
        ways: [
          drafts && link('addRisk', 'risks/new'),
          drafts && !approvedOn && risks.length > 0 && link('planFromPaper', 'from-paper'),
          revises && link('revise', 'revision'),
          drafts && !approvedOn && link('removePlan', 'removal'),
        ],
      },
    ],
    prints: [
      {label: t('control.plan'), href: `${planPath(id)}/print`},
      unreported < risks.length && {label: t('control.results'), href: `${planPath(id)}/results/print`},
    ],
  }
}
