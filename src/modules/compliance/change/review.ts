// The sections of the rule library that show which rules the office should review, and what the office has changed.
import {can, canSome, type Deps} from '#core'
import {type Rule, ruleAuthorities} from '#core/rules'
import {defineList, translatedCodes} from '#services/lists'
import {addDays} from '#thai'
import {type Ctx, callout, type PageViewerContext, translatorFor} from '#web'
import {complianceCrumbs, compliancePaths} from '../addresses.ts'
import {currentRuleCatalogue, loadBuiltInRuleCatalogue} from '../catalogue.ts'
import {getRuleIssuingAuthority} from '../result-list.ts'
import {hasBuiltInRuleChanged} from './apply.ts'
import {latestNumericParameters} from './change.fields.ts'
import {ruleChangeBadge} from './change.page.ts'
import {listChangesOfRule} from './change.store.ts'
import {parseChangeSummary, withoutRevokedChanges} from './change.ts'
import {createCanEditRulesPredicate} from './rule-ownership.ts'

const noticeDays = 30

/**
 * Whether a Mukda update has changed a built-in rule since the office last customised it. This becomes false again with
 * the office's next change, which is based on the updated rule.
 */
function hasShippedChanged(deps: Deps, id: string): boolean {
  const latest = withoutRevokedChanges(deps.officeLaw.changes).findLast(({ruleId}) => ruleId === id)
  return latest !== undefined && hasBuiltInRuleChanged(loadBuiltInRuleCatalogue(deps).rules.get(id), latest)
}

function reviewReason(deps: Deps, {id, citation, versions}: Rule) {
  const today = deps.clock.today()
  if (hasShippedChanged(deps, id)) return 'shippedChanged'
  if ((versions.at(-1)?.to ?? today) < today) return null
  if (citation.certainty !== 'confirmed' && citation.certainty !== 'confirmed-office') return 'unconfirmed'
  return citation.reviewBy <= addDays(today, noticeDays) ? 'due' : null
}

/**
 * Lists the rules that the office should review, in the order of `ruleAuthorities`, which begins with the Comptroller
 * General and the Ministry of Interior.
 */
const listRulesToReview = (deps: Deps) =>
  ruleAuthorities.flatMap((authority) =>
    [...currentRuleCatalogue(deps).rules.values()].flatMap((rule) => {
      const why = getRuleIssuingAuthority(rule) === authority && reviewReason(deps, rule)
      return why ? {rule, authority, why} : []
    }),
  )

export const rulesToReviewList = defineList<ReturnType<typeof listRulesToReview>[number]>({
  path: compliancePaths.toRead,
  title: 'ruleChange.toRead.many',
  allows: () => true,
  isGrouped: false,
  exports: false,
  open: ({deps, lang, t}) => ({
    columns: [
      {name: 'name', label: t('compliance.rule.one'), value: ({rule}) => rule.title[lang], sortOnly: true},
      {
        name: 'authority',
        label: t('compliance.source'),
        value: (row) => row.authority,
        ...translatedCodes(ruleAuthorities, 'compliance.authority', t),
        under: 'name',
      },
      {
        name: 'why',
        label: t('ruleChange.toRead.why'),
        value: ({rule, why}) =>
          t(why === 'unconfirmed' ? `rules.certainty.${rule.citation.certainty}` : `ruleChange.toRead.${why}`),
      },
      {name: 'reviewBy', label: t('ruleChange.field.reviewBy'), kind: 'day', value: ({rule}) => rule.citation.reviewBy},
    ],
    readAll: () => listRulesToReview(deps),
    href: ({rule}) => compliancePaths.rule(rule.id),
    search: {},
    page: () => ({
      above: complianceCrumbs(t('compliance.rule.list.title'), t, compliancePaths.rules),
      lead: t('ruleChange.toRead.lead'),
      empty: {why: t('ruleChange.toRead.none')},
    }),
  }),
})

/**
 * Some compliance rules are based on documents of which only the office has a copy. Maps each such document to a
 * pattern that matches the IDs of its rules.
 */
const officeSourceDocuments = {
  audit: /^comptroller-general\/(?!internal-control-|risk-|office-)/,
  control: /^comptroller-general\/internal-control-/,
  risk: /^comptroller-general\/risk-/,
  salary: /^civil-service\/pay-rise-/,
  interior: /^interior\/(?!national-id-|office-)/,
}

export function buildLibraryReviewSection(deps: Deps, {ability, lang, t}: PageViewerContext) {
  const toRead = listRulesToReview(deps)
  const reads = canSome(ability, 'read', 'RuleChange')
  const items = [
    ...toRead
      .filter(({why}) => why === 'shippedChanged')
      .map(({rule}) => ({
        text: `${t('ruleChange.toRead.shippedChanged')} · ${rule.title[lang]}`,
        href: compliancePaths.rule(rule.id),
      })),
    ...[...currentRuleCatalogue(deps).broken.keys()].map((id) => ({
      text: t('ruleChange.brokenWhy'),
      href: reads ? compliancePaths.change(id) : null,
    })),
  ]
  return {
    papers: Object.entries(officeSourceDocuments).flatMap(([name, ids]) => {
      const rules = toRead
        .filter(({rule, why}) => why !== 'due' && ids.test(rule.id))
        .map(({rule}) => ({title: rule.title[lang], href: compliancePaths.rule(rule.id)}))
      return rules.length > 0 ? {name: t(`ruleChange.papers.${name}`), rules} : []
    }),
    toRead: {href: compliancePaths.toRead, count: toRead.length},
    warning: items.length > 0 ? {tone: 'attention', title: t('ruleChange.afterUpgrade'), text: null, items} : null,
    menu: [
      reads ? {label: t('ruleChange.many'), href: compliancePaths.changes, icon: 'clipboard'} : [],
      canSome(ability, 'edit', 'RuleChange')
        ? {label: t('ruleChange.form.add.title'), href: compliancePaths.change('new'), icon: 'pencil'}
        : [],
      reads && withoutRevokedChanges(deps.officeLaw.changes).length > 0
        ? {label: t('ruleChange.export'), href: compliancePaths.change('rules.zip'), icon: 'download'}
        : [],
    ].flat(),
  }
}

/**
 * Builds the section of a rule's page about the office's changes. Everyone may see approved changes, just as everyone
 * may read the law.
 */
export async function buildRuleChangesSection(ctx: Ctx, deps: Deps, rule: Rule) {
  const {caller, lang} = ctx.state
  const t = translatorFor(ctx)
  const canEdit = (await createCanEditRulesPredicate(ctx, deps))(rule.subject.name)
  const form = (name: string, end: string) => ({
    label: t(`ruleChange.form.${name}.title`),
    href: `${compliancePaths.rule(rule.id)}/${end}`,
    icon: 'pencil',
  })
  const warning = callout('attention', t('ruleChange.toRead.shippedChanged'), t('ruleChange.shippedChangedTodo'))
  return {
    confirm: canEdit ? form('confirm', 'confirmation') : null,
    menu: canEdit
      ? [
          ...(Object.keys(latestNumericParameters(rule)).length > 0 ? [form('numbers', 'numbers')] : []),
          form('end', 'end'),
        ]
      : [],
    warning: hasShippedChanged(deps, rule.id) ? warning : null,
    changes: (await listChangesOfRule(deps.db, rule.id)).toReversed().flatMap((change) => {
      const href = can(caller.ability, 'read', 'RuleChange', change) ? compliancePaths.change(change.id) : null
      if (!href && change.state !== 'approved') return []
      return {
        href,
        name: t(`ruleChange.kind.${change.kind}`),
        lines: parseChangeSummary(change, lang).lines,
        badge: ruleChangeBadge(deps, change, t),
      }
    }),
  }
}
