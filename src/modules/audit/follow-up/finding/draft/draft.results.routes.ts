// A draft finding from breaches that the rule checks found.
import {canSome} from '#core'
import {forbidden, invalidField} from '#lib'
import {breachesForFinding, findingFromResultsPath, linkFinding, mostInFinding} from '#modules/compliance'
import {formatDay} from '#thai'
import {
  type Ctx,
  checkTicks,
  type DefinePages,
  field,
  formGroup,
  pageHead,
  queryOf,
  rowsBefore,
  tickedAmong,
  tickFields,
  tickPage,
  ticksOf,
  translatorFor,
  withQuery,
} from '#web'
import {engagements} from '../../../fieldwork/engagement/engagement.store.ts'
import {isConsulting} from '../../../fieldwork/engagement/engagement.ts'
import {severityField, titleField, wordOptions} from '../finding.fields.ts'
import {findingPath, takesDrafts} from '../finding.ts'
import {severitiesOn} from '../severity.ts'
import {addFinding} from './draft.actions.ts'

type Breach = Awaited<ReturnType<typeof breachesForFinding>>[number]

/** Below the 8,000 characters that the finding's own form takes, with room to write on. */
const mostCharacters = 7000

function listOf(texts: readonly string[]): string {
  const lines = texts.length > 1 ? texts.map((text, at) => `${at + 1}. ${text}`) : texts
  let length = 0
  const fitting = lines.filter((line) => {
    length += line.length + 2
    return length <= mostCharacters
  })
  const left = lines.length - fitting.length
  return [...fitting, ...(left > 0 ? [`และอีก ${left} รายการ`] : [])].join('\n')
}

const joined = (...parts: (string | null)[]) => parts.filter(Boolean).join(' ')

/** Cause and effect are left to the auditor's judgement. */
function partsOf(breaches: readonly Breach[]) {
  const rules = [...new Map(breaches.map((breach) => [breach.ruleId, breach])).values()]
  const criterion = ({rule, citation, doubt}: Breach) =>
    joined(`${rule.title}:`, citation.instrument, citation.clause, doubt && `(${doubt})`)
  const condition = ({record, sentence, rule, exceptedUntil: until}: Breach) =>
    joined(`${record.label}:`, sentence ?? rule.title, until && `(มีข้อยกเว้นถึงวันที่ ${formatDay(until, 'th', 'long')})`)
  return {
    criteria: listOf(rules.map(criterion)),
    conditionFound: listOf(breaches.map(condition)),
    recommendation: listOf(rules.map(({remedy}) => remedy)),
  }
}

export const fromResultsRoutes: DefinePages = (router, deps) =>
  formGroup(router, deps, {messages: 'resultFinding'})('new', {
    path: findingFromResultsPath,
    async load({state, query}: Ctx) {
      const {ability} = state.caller
      if (!canSome(ability, 'draft', 'Finding')) throw forbidden()
      const running = await engagements.all(deps.db, ability).where('closedOn', 'is', null).orderBy('id').execute()
      const open = running.filter((each) => takesDrafts(each) && !isConsulting(each))
      // in Thai for every reader, since this is the text that the finding gets
      return {open, breaches: await breachesForFinding(deps, ability, query, 'th')}
    },
    fields: {...tickFields, engagementId: field.reference({help: true}), title: titleField, severity: severityField},
    widgets: async ({open}) => ({
      engagementId: {options: open.map(({id, title}) => ({value: id, label: title}))},
      severity: {options: wordOptions(await severitiesOn(deps.db, deps.clock.today()))},
    }),
    suggest: ({breaches: [first, ...others]}) =>
      first && others.every(({ruleId}) => ruleId === first.ruleId)
        ? {all: others.length === 0, title: `ไม่เป็นไปตามเกณฑ์: ${first.rule.title}`.slice(0, 240)}
        : null,
    check: checkTicks,
    view: 'ticks',
    model({open, breaches}, shown, ctx) {
      const t = translatorFor(ctx)
      const title = t('resultFinding.form.new.title')
      const place = {
        ...pageHead(title, {label: t('compliance.result.list.title'), href: '/compliance/results'}),
        lead: t(open.length > 0 ? 'resultFinding.form.new.lead' : 'resultFinding.noEngagement', {most: mostInFinding}),
        address: withQuery(findingFromResultsPath, {...queryOf(ctx), from: null}),
        tabs: [],
        heads: ['compliance.result.of', 'compliance.rule.one', 'compliance.result.found'],
        none: t('resultFinding.none'),
        act: open.length > 0 ? {verb: t('resultFinding.form.new.submit'), total: breaches.length} : null,
      }
      const rows = breaches.map(({id, href, record, unit, rule, sentence}) => ({
        id,
        href,
        name: record.label,
        under: unit?.name ?? null,
        cells: [rule.title, sentence ?? ''],
      }))
      return tickPage(place, rows.slice(rowsBefore(ctx)), rowsBefore(ctx), shown, t)
    },
    async run(tx, {open, breaches}, {engagementId, title, severity, ...ticks}) {
      const agencyId = open.find(({id}) => id === engagementId)?.agencyId
      if (!agencyId) throw invalidField('engagementId', 'form.choiceUnknown')
      const ticked = tickedAmong(breaches, ticksOf(ticks))
      const empty = {seriousNotedOn: null, owner: null, dueOn: null, papers: [], version: 0}
      const id = await addFinding(tx, engagementId, {...empty, ...partsOf(ticked), title, severity, agencyId})
      await linkFinding(tx, id, ticked)
      return id
    },
    redirect: findingPath,
    flash: 'finding.said.drafted',
    created: true,
  })
