// The forms that draft a new rule, from a pattern or from another office's files.
import {canSome, type Deps, modulesFor} from '#core'
import {type Fact, inText, type RuleFile} from '#core/rules'
import {readOneRule} from '#core/rules/engine'
import {forbidden, invalid, newId, notFound} from '#lib'
import {addYears, type Day} from '#thai'
import {type Ctx, formGroup, type Input, pageHead, type Routes, show, translatorFor} from '#web'
import {problemAt} from '#web/fields'
import {paths} from '../addresses.ts'
import {shippedCatalogue} from '../catalogue.ts'
import {provinceUnit} from '../office-parameter.store.ts'
import {ruleSubjectsOf} from '../rule-subject.ts'
import {draftChange} from './change.actions.ts'
import {addFields, importFields} from './change.fields.ts'
import {changesCrumbs} from './change.page.ts'
import {copiedValues, keeperOf, keepsRules, requireKeeper, typedIn, wordingOf} from './keeping.ts'
import {dateFacts, demandable, fits, fromPattern, isOfDays, patterns, restrictions} from './patterns.ts'
import {contradictions, ruleInFiles} from './rule-files.ts'

const newPath = paths.change('new')

/**
 * Lists the subjects for which a rule can be added: those with rules of their own, in the modules that the office uses.
 * @throws Refusal forbidden
 */
function subjectsFor({state: {caller}}: Ctx, deps: Deps) {
  if (!canSome(caller.ability, 'edit', 'RuleChange')) throw forbidden()
  return ruleSubjectsOf(modulesFor(deps, caller)).flatMap(({subject, borrows}) => (borrows ? [] : subject))
}

async function chosenPattern(ctx: Ctx, deps: Deps) {
  const subject = subjectsFor(ctx, deps).find(({name}) => name === ctx.params.subject)
  const pattern = patterns.find((each) => each === ctx.params.pattern)
  if (!subject || !pattern || !fits(subject, pattern)) throw notFound()
  return {subject, pattern, ...(await requireKeeper(ctx, deps, subject.name))}
}

type Chosen = Awaited<ReturnType<typeof chosenPattern>>
type Typed = Input<ReturnType<typeof addFields>>

function filesOf({subject, pattern}: Chosen, input: Typed, today: Day) {
  const {authority, severity, instrument, clause} = input
  const {cases, ...meaning} = fromPattern(pattern, subject, input)
  const certainty = severity === 'high' ? 'confirmed-office' : 'practice'
  const file: RuleFile = {
    id: `${authority}/office-${newId().slice(-10).toLowerCase()}`,
    subject: subject.name,
    severity,
    citation: {instrument, clause, certainty, fact: 'office', reviewBy: addYears(today, 1)},
    ...wordingOf(input),
    ...meaning,
  }
  return {file, cases}
}

function problemsIn({severity, clause, scans, fact, since, limit = 0}: Partial<Typed>, {subject}: Chosen) {
  const wrong = (name: string, key: string) => problemAt(name, `ruleChange.problem.${key}`)
  return [
    fact && fact === since ? wrong('since', 'sameFact') : [],
    subject.facts[fact ?? '']?.type === 'int' && !Number.isInteger(limit) ? wrong('limit', 'whole') : [],
    severity === 'high' && clause === null ? wrong('clause', 'law') : [],
    severity === 'high' && scans?.length === 0 ? wrong('scans', 'law') : [],
  ].flat()
}

export function addRoutes(router: Routes, deps: Deps): void {
  router.get(newPath, (ctx) => showPatterns(ctx, deps))
  const form = formGroup(router, deps, {
    messages: 'ruleChange',
    above: (_, t) => changesCrumbs(t),
    flashOf: () => 'ruleChange.drafted',
  })
  form('add', {
    path: `${newPath}/:subject/:pattern`,
    load: (ctx: Ctx) => chosenPattern(ctx, deps),
    fields: addFields({name: '', label: {th: '', en: ''}, facts: {}}, 'within'),
    adapt: ({subject, pattern}) => ({
      ...addFields(subject, pattern),
      ...((pattern === 'every' || dateFacts(subject).length === 0) && {since: null}),
      ...(restrictions(subject).length === 0 && {only: null}),
    }),
    widgets({subject, pattern}, _, {state: {lang}}) {
      const optionsOf = (facts: [string, Fact][]) => ({
        options: facts.map(([value, {label}]) => ({value, label: label[lang]})),
      })
      const only = restrictions(subject).map(({key, fact, value}) => ({
        value: key,
        label: `${fact.label[lang]} · ${inText(value, lang, fact)}`,
      }))
      return {
        fact: optionsOf(demandable(subject, pattern)),
        since: optionsOf(dateFacts(subject)),
        only: {options: only},
      }
    },
    suggest: (_, ctx) => copiedValues(ctx, deps),
    lead: ({subject, pattern}, t, {state}) => ({
      subject: subject.label[state.lang],
      pattern: t(`ruleChange.pattern.${pattern}.name`),
    }),
    check: problemsIn,
    async run(tx, chosen, input, {ctx}) {
      const {file, cases} = filesOf(chosen, input, tx.today)
      const shipped = shippedCatalogue(deps)
      const failed = await contradictions(shipped, readOneRule(shipped, file.id, file, cases), translatorFor(ctx))
      const fieldOf = (at: number) =>
        input.examples[at] ? `${input.examples[at].key}-${isOfDays(chosen.pattern) ? 'laterDay' : 'value'}` : 'limit'
      if (failed.length > 0) throw invalid(failed.map(({at, message}) => ({field: fieldOf(at), message})))
      return draftChange(tx, deps, {
        ...chosen,
        ...input,
        ruleId: file.id,
        edit: {kind: 'add', file, cases},
        reason: '',
        typed: typedIn(ctx),
      })
    },
    redirect: paths.change,
    created: true,
  })
  form('import', {
    path: paths.change('import'),
    load: (ctx: Ctx) => subjectsFor(ctx, deps),
    fields: importFields,
    async run(tx, subjects, {files, reason}, {ctx}) {
      const {id, file, cases, subject} = await ruleInFiles(shippedCatalogue(deps), files, translatorFor(ctx))
      if (!subjects.some(({name}) => name === subject.name))
        throw invalid([problemAt('files', 'ruleChange.problem.subject')])
      const keeping = {unitId: (await provinceUnit(tx.db)) ?? '', keeper: keeperOf(deps, subject.name)}
      return draftChange(tx, deps, {
        ...keeping,
        ruleId: id,
        edit: {kind: 'import', file, cases},
        fromDay: tx.today,
        reason,
        typed: typedIn(ctx),
      })
    },
    redirect: paths.change,
    created: true,
  })
}

async function showPatterns(ctx: Ctx, deps: Deps): Promise<void> {
  const t = translatorFor(ctx)
  const subjects = subjectsFor(ctx, deps)
  const keeps = await keepsRules(ctx, deps)
  const items = subjects
    .filter(({name}) => keeps(name))
    .map((subject) => ({
      name: subject.label[ctx.state.lang],
      patterns: patterns
        .filter((pattern) => fits(subject, pattern))
        .map((pattern) => ({
          label: t(`ruleChange.pattern.${pattern}.name`),
          href: `${newPath}/${subject.name}/${pattern}`,
        })),
    }))
  show(ctx, deps, 'compliance/change/patterns', {
    ...pageHead(t('ruleChange.form.add.title'), ...changesCrumbs(t)),
    items: items.filter((item) => item.patterns.length > 0),
  })
}
