// The forms that draft a new rule, from a pattern or from another office's files.
import {canSome, type Deps, listEnabledModules} from '#core'
import {type Fact, formatFactValue, type RuleFile} from '#core/rules'
import {readOneRule} from '#core/rules/engine'
import {forbidden, invalid, newId, notFound} from '#lib'
import {addYears, type Day} from '#thai'
import {type Ctx, formGroup, type Input, pageHead, type Routes, show, translatorFor} from '#web'
import {buildFieldError} from '#web/fields'
import {compliancePaths} from '../addresses.ts'
import {loadBuiltInRuleCatalogue} from '../catalogue.ts'
import {findRootUnitId} from '../office-parameter.store.ts'
import {listRuleSubjects} from '../rule-subject.ts'
import {draftRuleChange} from './change.actions.ts'
import {buildNewRuleFields, importRuleFields} from './change.fields.ts'
import {ruleChangesCrumbs} from './change.page.ts'
import {
  buildRuleFromTemplate,
  isDateBasedRuleTemplate,
  listDateFacts,
  listFactsForRuleTemplate,
  listRuleScopeOptions,
  ruleTemplateKinds,
  subjectSupportsRuleTemplate,
} from './patterns.ts'
import {findFailingRuleTestCases, parseUploadedRule} from './rule-files.ts'
import {
  captureSubmittedForm,
  createCanEditRulesPredicate,
  findRoleResponsibleForRules,
  loadCopiedDraftValues,
  requireRuleEditor,
  toBilingualRuleWording,
} from './rule-ownership.ts'

const newPath = compliancePaths.change('new')

/**
 * Lists the record types for which the office can add a compliance rule. It omits the types of disabled modules, and
 * types that only reuse another type's rules.
 * @throws Refusal forbidden
 */
function listEligibleSubjects({state: {caller}}: Ctx, deps: Deps) {
  if (!canSome(caller.ability, 'edit', 'RuleChange')) throw forbidden()
  return listRuleSubjects(listEnabledModules(deps, caller)).flatMap(({subject, borrows}) => (borrows ? [] : subject))
}

async function chosenPattern(ctx: Ctx, deps: Deps) {
  const subject = listEligibleSubjects(ctx, deps).find(({name}) => name === ctx.params.subject)
  const pattern = ruleTemplateKinds.find((each) => each === ctx.params.pattern)
  if (!subject || !pattern || !subjectSupportsRuleTemplate(subject, pattern)) throw notFound()
  return {subject, pattern, ...(await requireRuleEditor(ctx, deps, subject.name))}
}

type ChosenPattern = Awaited<ReturnType<typeof chosenPattern>>
type NewRuleInput = Input<ReturnType<typeof buildNewRuleFields>>

function buildRuleFiles({subject, pattern}: ChosenPattern, input: NewRuleInput, today: Day) {
  const {authority, severity, instrument, clause} = input
  const {cases, ...meaning} = buildRuleFromTemplate(pattern, subject, input)
  const certainty = severity === 'high' ? 'confirmed-office' : 'practice'
  const file: RuleFile = {
    id: `${authority}/office-${newId().slice(-10).toLowerCase()}`,
    subject: subject.name,
    severity,
    citation: {instrument, clause, certainty, fact: 'office', reviewBy: addYears(today, 1)},
    ...toBilingualRuleWording(input),
    ...meaning,
  }
  return {file, cases}
}

function validateNewRule(
  {severity, clause, scans, fact, since, limit = 0}: Partial<NewRuleInput>,
  {subject}: ChosenPattern,
) {
  const wrong = (name: string, key: string) => buildFieldError(name, `ruleChange.problem.${key}`)
  return [
    fact && fact === since ? wrong('since', 'sameFact') : [],
    subject.facts[fact ?? '']?.type === 'int' && !Number.isInteger(limit) ? wrong('limit', 'whole') : [],
    severity === 'high' && clause === null ? wrong('clause', 'law') : [],
    severity === 'high' && scans?.length === 0 ? wrong('scans', 'law') : [],
  ].flat()
}

export function addRuleRoutes(router: Routes, deps: Deps): void {
  router.get(newPath, (ctx) => showPatterns(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'ruleChange',
    above: (_, t) => ruleChangesCrumbs(t),
    flashOf: () => 'ruleChange.drafted',
  })
  form('add', {
    path: `${newPath}/:subject/:pattern`,
    load: (ctx: Ctx) => chosenPattern(ctx, deps),
    fields: buildNewRuleFields({name: '', label: {th: '', en: ''}, facts: {}}, 'within'),
    adapt: ({subject, pattern}) => ({
      ...buildNewRuleFields(subject, pattern),
      ...((pattern === 'every' || listDateFacts(subject).length === 0) && {since: null}),
      ...(listRuleScopeOptions(subject).length === 0 && {only: null}),
    }),
    widgets({subject, pattern}, _, {state: {lang}}) {
      const optionsOf = (facts: [string, Fact][]) => ({
        options: facts.map(([value, {label}]) => ({value, label: label[lang]})),
      })
      const only = listRuleScopeOptions(subject).map(({key, fact, value}) => ({
        value: key,
        label: `${fact.label[lang]} · ${formatFactValue(value, lang, fact)}`,
      }))
      return {
        fact: optionsOf(listFactsForRuleTemplate(subject, pattern)),
        since: optionsOf(listDateFacts(subject)),
        only: {options: only},
      }
    },
    suggest: (_, ctx) => loadCopiedDraftValues(ctx, deps),
    lead: ({subject, pattern}, t, {state}) => ({
      subject: subject.label[state.lang],
      pattern: t(`ruleChange.pattern.${pattern}.name`),
    }),
    check: validateNewRule,
    async run(tx, chosen, input, {ctx}) {
      const {file, cases} = buildRuleFiles(chosen, input, tx.today)
      const shipped = loadBuiltInRuleCatalogue(deps)
      const failed = await findFailingRuleTestCases(
        shipped,
        readOneRule(shipped, file.id, file, cases),
        translatorFor(ctx),
      )
      const fieldOf = (at: number) =>
        input.examples[at]
          ? `${input.examples[at].key}-${isDateBasedRuleTemplate(chosen.pattern) ? 'laterDay' : 'value'}`
          : 'limit'
      if (failed.length > 0) throw invalid(failed.map(({at, message}) => ({field: fieldOf(at), message})))
      return draftRuleChange(tx, deps, {
        ...chosen,
        ...input,
        ruleId: file.id,
        edit: {kind: 'add', file, cases},
        reason: '',
        typed: captureSubmittedForm(ctx),
      })
    },
    redirect: compliancePaths.change,
    created: true,
  })
  form('import', {
    path: compliancePaths.change('import'),
    load: (ctx: Ctx) => listEligibleSubjects(ctx, deps),
    fields: importRuleFields,
    async run(tx, subjects, {files, reason}, {ctx}) {
      const {id, file, cases, subject} = await parseUploadedRule(
        loadBuiltInRuleCatalogue(deps),
        files,
        translatorFor(ctx),
      )
      if (!subjects.some(({name}) => name === subject.name))
        throw invalid([buildFieldError('files', 'ruleChange.problem.subject')])
      const ownership = {
        unitId: (await findRootUnitId(tx.db)) ?? '',
        keeper: findRoleResponsibleForRules(deps, subject.name),
      }
      return draftRuleChange(tx, deps, {
        ...ownership,
        ruleId: id,
        edit: {kind: 'import', file, cases},
        fromDay: tx.today,
        reason,
        typed: captureSubmittedForm(ctx),
      })
    },
    redirect: compliancePaths.change,
    created: true,
  })
}

async function showPatterns(ctx: Ctx, deps: Deps): Promise<void> {
  const t = translatorFor(ctx)
  const subjects = listEligibleSubjects(ctx, deps)
  const canEditRules = await createCanEditRulesPredicate(ctx, deps)
  const items = subjects
    .filter(({name}) => canEditRules(name))
    .map((subject) => ({
      name: subject.label[ctx.state.lang],
      patterns: ruleTemplateKinds
        .filter((pattern) => subjectSupportsRuleTemplate(subject, pattern))
        .map((pattern) => ({
          label: t(`ruleChange.pattern.${pattern}.name`),
          href: `${newPath}/${subject.name}/${pattern}`,
        })),
    }))
  show(ctx, deps, 'compliance/change/patterns', {
    ...pageHead(t('ruleChange.form.add.title'), ...ruleChangesCrumbs(t)),
    items: items.filter((item) => item.patterns.length > 0),
  })
}
