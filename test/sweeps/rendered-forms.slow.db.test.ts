// Submits each form exactly as its page renders it, as a browser does. Other tests build their request bodies by hand.
import test, {type ExecutionContext} from 'ava'
import {type Module, translator} from '#core'
import {demoPeople} from '#example/people.ts'
import {conflict, invalid} from '#lib'
import {type Ctx, findFormByAction, loadModuleRoutes, type Router} from '#web'
import {serve} from '../support/app.ts'
import {onceOf} from '../support/database.ts'
import {createSeededTestDeps, exampleProvince} from '../support/example.ts'
import {allRoutes} from '../support/pages/all-routes.ts'
import {watchNumbersInTemplateConditions} from '../support/pages/figures.ts'
import {fillAndSend} from '../support/pages/fill-form.ts'
import {fillTextareas} from '../support/pages/long-form.ts'
import {signedInClient} from '../support/people.ts'
import {sendPost} from '../tools/compare/client.ts'
import {type CrawledForm, Crawler} from '../tools/compare/crawler.ts'
import {createRouteMatcher} from '../tools/compare/routes.ts'

const thai = translator('th')

/** A sentinel message key that marks the test's own rollback. Any key that no form produces would do. */
const rolledBack = 'refusal.demoOnlyHere'
const otherStale = ['official.form', 'order.problem', 'import.problem'].map((area) => thai(`${area}.changedMeanwhile`))
const absentField = {field: 'absent', message: {key: 'form.pageIncomplete'}}

/**
 * A test module that forces a validation error on any form posted with a `probe` value. The error refers to a field
 * that the form does not have. The module also returns the record's version in the `version` response header.
 */
const probing = (router: Router): Module => ({
  name: 'probing',
  middleware: () => async (ctx, next) => {
    if (!ctx.state.body.probe) return next()
    ctx.state.unread = invalid([absentField])
    try {
      await next()
    } finally {
      const routed = ctx as Ctx
      ctx.set('version', String((await findFormByAction(router, String(routed.routerPath))?.version?.(routed)) ?? ''))
    }
  },
})

/**
 * Matches the accounts that edit records. The crawler uses these accounts first, because it stops visiting a page once
 * the first few accounts have found nothing new there.
 */
const keepers = /^(chief-auditor|hr-head|centre-head|secretary|control-secretary|privacy-officer)$/

async function crawlExample(t: ExecutionContext) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  // Time passes more slowly, because some forms need a sign-in within the last ten minutes.
  const begun = Date.now()
  deps.clock.now = () => new Date(begun + (Date.now() - begun) / 5).toISOString()
  // The first download of a copy of personal data changes its request. The crawler would otherwise make that download,
  // and the forms of the request that it had collected until then would be out of date.
  await deps.db.updateTable('dataRequest').set({copiedOn: deps.clock.today()}).where('state', '=', 'granted').execute()
  deps.modules = [...deps.modules, probing(await loadModuleRoutes(deps))]
  const figures = watchNumbersInTemplateConditions(deps)
  const nobody = await serve(t, deps)
  const users = [{name: 'signed out', origin: nobody.url, cookie: ''}]
  for (const {account} of demoPeople.toSorted(
    (a, b) => Number(keepers.test(b.account)) - Number(keepers.test(a.account)),
  ))
    users.push({name: account, origin: nobody.url, cookie: (await signedInClient(deps, nobody, account)).cookie ?? ''})
  const routes = (await allRoutes(deps)).map((route) => ({...route, path: route.path.replace(/:(\w+)/g, '{$1}')}))
  const crawler = new Crawler(
    null,
    routes.flatMap(({method, path}) => (method === 'GET' ? path : [])),
  )
  for (const user of users) await crawler.crawl(user, ['/', '/sign-in'])
  await crawler.guess(users)
  const declared = new Map(routes.flatMap(({path, form}) => (form ? [[path, form]] : [])))
  // Skips the forms that would sign the user out.
  const forms = [...crawler.formVariants.values()].filter(
    ({form}) => !/^\/(sign-out|account\/sessions)/.test(form.action),
  )
  return {deps, figures, declared, forms}
}

const maxTextBytes = 32 * 1024 * 1024

/** The bytes of a form whose every text has its full length in Thai. */
const fullSizeOf = ({form}: CrawledForm): number =>
  form.fields.reduce((sum, {name, value, max}) => sum + name.length + (max ? 3 * max : Buffer.byteLength(value)), 0)

const intended = [
  // A button without fields, which nothing can make invalid.
  '/account/calendar does not say why it is refused',
  // This form's error refers to `achievements`, a field that is not on the form. The user fills it in on the report's
  // own page.
  '/agreements/{id}/reports/{period}/sending lacks achievements',
  // A second button of these forms reloads the page with GET, and only that request reads the field.
  '/audit/schedule/slots ignores year',
  '/personnel/salary-rounds/{id}/pools/{pool} ignores verdict',
  // The note autosaves, and sends its previous text instead of a version.
  "/meetings/{id}/items/{item}/note sends version '' for 0",
]

/**
 * Template conditions that may treat 0 as absent, because the number is never 0 or a zero count should be hidden.
 * Conditions named `count` are always allowed.
 */
const zeroMeansNone = [
  'audit/analysis/_hits: more',
  'audit/risk/index: unscored',
  'audit/schedule/_timeline: height',
  'audit/schedule/_timeline: total.proposed',
  'audit/schedule/proposal: personDays',
  'committee/agenda/_papers: pages',
  'compliance/result/_panel: earlier',
  'compliance/result/_panel: folded',
  'compliance/result/_panel: met',
  'compliance/result/_panel: open',
  'compliance/result/_panel: others',
  'damrongtham/link/index: reminders',
  'damrongtham/telling/_panel: joined',
  'development/course/show: hidden',
  'development/year/show: needs.rest',
  'duties/sheet: fiscalYear',
  'partials/chart/columns: value',
  'partials/form/file: binaryBytes',
  'partials/form/text: max',
  'partials/form/textarea: max',
  'personnel/leave/_law: met',
  'personnel/official/retirements: this',
  'personnel/unit/_branch: peopleInAll',
  'salary/amendments: more',
  'settings/setting/index: changed',
]

onceOf(test)(
  'every form in the example renders its required fields and shows errors, and no page hides a value of zero',
  async (t) => {
    // On a slow machine this test comes close to the ten minutes that AVA waits for a result.
    t.timeout(30 * 60_000)
    const {deps, figures, declared, forms} = await crawlExample(t)
    const routeOf = createRouteMatcher([...declared.keys()])
    const wrong = new Set<string>()

    // Rolls back every write, so that each form is submitted against the record as its page showed it.
    deps.listeners.unshift({
      listen() {
        throw conflict(rolledBack)
      },
    })
    let versioned = 0
    const accepted = new Set<string>()
    for (const found of forms) {
      const {user, form} = found
      const {status, message, unseen} = await fillAndSend(found)
      const isAccepted = status < 400 || message === thai(rolledBack)
      if (isAccepted) accepted.add(routeOf(form.action))
      const probe = await sendPost(user, {
        ...form,
        fields: [...form.fields, {name: 'probe', value: 'yes', fixed: true}],
      })
      const {version} = probe.headers
      if (version) versioned++
      const sent = form.fields.filter(({name}) => name === 'version').map(({value}) => value)
      // A rejected form must say why. The test's `probe` middleware normally injects a known error message to look for.
      // Public pages are handled before that middleware, so for them look for the error list that their empty fields
      // cause.
      const saysWhy = probe.body.includes(version === undefined ? 'id="errors"' : thai(absentField.message.key))
      const isStale = message === thai('refusal.changed') || (sent.length === 0 && otherStale.includes(message))
      const faults = [
        // Also look for each missing field by its HTML ID. A group of choices with no options has no inputs, but still
        // counts as being on the page.
        ...unseen.filter((name) => !probe.body.includes(`id="f-${name}"`)).map((name) => `lacks ${name}`),
        ...(version && String(sent) !== version ? [`sends version '${sent}' for ${version}`] : []),
        ...(saysWhy ? [] : ['does not say why it is refused']),
        ...(status >= 500 || isStale ? [message] : []),
      ]
      for (const fault of faults) wrong.add(`${routeOf(form.action)} ${fault}`)
    }
    const withTexts = forms.filter(({form}) => form.fields.some(({max}) => max))
    for (const [route, variants] of Map.groupBy(withTexts, ({form}) => routeOf(form.action))) {
      const fields = variants.flatMap(({form}) => form.fields)
      if (fields.some(({value, max}) => max && value.length > max)) wrong.add(`${route} shows too long a text`)
      const largest = variants.reduce((one, other) => (fullSizeOf(other) > fullSizeOf(one) ? other : one))
      if (10 * fullSizeOf(largest) > maxTextBytes) wrong.add(`${route} is too large at ten times its size`)
      if (!largest.form.fields.some(({isTextarea}) => isTextarea)) continue
      const {status} = await fillAndSend({
        ...largest,
        form: {...largest.form, fields: fillTextareas(largest.form.fields)},
      })
      if (status === 413 || status >= 500) wrong.add(`${route} answers ${status} to texts at full length`)
    }
    const reached = new Set(forms.map(({form}) => routeOf(form.action)))
    t.log(
      `${forms.length} forms of ${reached.size} of ${declared.size} addresses; ${accepted.size} addresses accepted theirs; ${versioned} with a version`,
    )
    t.deepEqual(
      [...wrong].filter((fault) => !intended.includes(fault)),
      [],
    )
    t.true(reached.size > 650 && accepted.size > 470 && versioned > 400, 'the crawl reaches fewer forms than it did')

    const conditions = figures()
    t.true(conditions.includes('parts/recordTabs: count'))
    t.deepEqual(
      conditions.filter((place) => !/\bcount$/.test(place) && !zeroMeansNone.includes(place)),
      [],
      'write `{{#if (known x)}}` if 0 is a value, or else add the place to `zeroMeansNone`',
    )
  },
)
