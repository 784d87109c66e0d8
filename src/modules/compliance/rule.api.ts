// The API operations that read the rules. They leave out a rule's conditions, whose facts may change in any release.
import {z} from 'zod'
import {type Rule, ruleAuthorities, ruleCertainties, ruleSeverities} from '#core/rules'
import {listRulePeriods, listUnconfirmedRuleParameters} from '#core/rules/engine'
import {orNotFound} from '#lib'
import {listOperation, output, readOperation} from '#services/api'
import type {Lang} from '#thai'
import {compliancePaths} from './addresses.ts'
import {currentRuleCatalogue} from './catalogue.ts'
import {describeLegalFacts} from './legal-source/legal-source.page.ts'
import {legalFactCertainties} from './legal-source/legal-source.ts'
import {loadOfficeParameters} from './office-parameter.store.ts'
import {getRuleIssuingAuthority} from './result-list.ts'

const {text, date} = output

const ruleFields = {
  id: text.describe('Its authority and name, as the results’ parameter `rule` takes it.'),
  href: output.href,
  title: text.describe('What it requires.'),
  authority: text.describe(`Where it comes from: ${ruleAuthorities.join(', ')}.`),
  subject: text.describe('The kind of record that it is written for, such as `official`.'),
  severity: z.enum(ruleSeverities).describe('How grave a breach is.'),
  citation: z
    .object({
      instrument: text.describe('The act, regulation or circular.'),
      clause: text.nullable().describe('Its clause; null if that is not known.'),
      certainty: z.enum(ruleCertainties).describe('How far the rule was checked against the legal text.'),
      reviewBy: date.describe('By when the citation should be checked again.'),
    })
    .describe('Its legal basis.'),
}

const item = z.object(ruleFields).meta({id: 'RuleItem'})

function presentRule(rule: Rule, lang: Lang): z.output<typeof item> {
  const {id, title, subject, severity} = rule
  const {instrument, clause, certainty, reviewBy} = rule.citation
  return {
    id,
    href: compliancePaths.rule(id),
    title: title[lang],
    authority: getRuleIssuingAuthority(rule),
    subject: subject.name,
    severity,
    citation: {instrument, clause, certainty, reviewBy},
  }
}

const version = z.object({
  from: date.describe('Its first day.'),
  to: date.nullable().describe('Its last day; null if it has no end.'),
  parameters: z
    .record(text, z.union([z.number(), text, z.array(text).readonly()]))
    .describe('The numbers and other values that apply, with the names and units of the rule file.'),
  settings: z.array(text).describe('The names of the parameters that the office may set.'),
  unconfirmed: z.array(text).describe('The names of the parameters that were not read in the legal text.'),
  note: text.nullable().describe('A remark on this version; null without one.'),
})

const source = z.object({
  title: text.nullable().describe('The publication; null if only an address is known.'),
  clause: text.nullable().describe('The clause of that publication; null if none is named.'),
  address: text.nullable().describe('Where it was read, which is not always a URL; null if that is not known.'),
})

const legalFact = z.object({
  code: text.describe('Its code, such as `DP-03`.'),
  statement: text.describe('A summary, which is not the legal text.'),
  instrument: text.nullable().describe('The instruments that it summarises; null if none is known.'),
  clause: text.nullable().describe('Their clause; null if its number was not seen.'),
  certainty: z.enum(legalFactCertainties).describe('How far the statement was checked.'),
  sources: z.array(source).describe('Where it was read.'),
})

const idPart = /^[\w-]+$/

export const ruleOperations = [
  listOperation({
    path: compliancePaths.rules,
    summary: 'The rules that the records are checked against',
    title: 'compliance.rule.list.title',
    item,
    open: async ({deps, lang}) => ({
      source: {columns: [], readAll: () => [...currentRuleCatalogue(deps).rules.values()]},
      present: (rules: readonly Rule[]) => ({items: rules.map((rule) => presentRule(rule, lang))}),
    }),
  }),
  readOperation({
    path: compliancePaths.rule(':authority/:rule'),
    summary: 'A rule, with its dated versions and its sources',
    params: {authority: idPart, rule: idPart},
    answer: z
      .object({
        ...ruleFields,
        remedy: text.describe('What to do about a breach.'),
        versions: z
          .array(version)
          .describe('Its versions, the latest first. A version is divided where the office has changed a parameter.'),
        legalFacts: z.array(legalFact).describe('The statements of law that it cites.'),
      })
      .meta({id: 'Rule'}),
    async read(request) {
      const {deps, lang, param} = request
      const rule = orNotFound(currentRuleCatalogue(deps).rules.get(`${param('authority')}/${param('rule')}`))
      const periods = listRulePeriods(rule, await loadOfficeParameters(deps.db, rule.id))
      return {
        ...presentRule(rule, lang),
        remedy: rule.remedy[lang],
        versions: periods.toReversed().map(({from, to, parameters, version}) => ({
          ...{from, to, parameters},
          settings: [...version.settings],
          unconfirmed: listUnconfirmedRuleParameters(rule, version),
          note: version.note?.[lang] ?? null,
        })),
        legalFacts: describeLegalFacts(rule.citation.fact, request).map(
          ({code, statement, instrument, clause, certainty, sources}) => ({
            ...{code, statement, instrument, clause, certainty},
            sources: sources.map(({title, clause, address}) => ({title, clause, address})),
          }),
        ),
      }
    },
  }),
]
