// The example province changes its mind: random corrections, withdrawals, cancellations, backdated entries and repeated
// imports go through the real forms, and the checks run after each one that is accepted.
import type {ExecutionContext} from 'ava'
import {demoPeople} from '#example/people.ts'
import {runJobs, scheduleJob} from '#services/jobs'
import {serve} from '../../support/app.ts'
import {createSeededTestDeps, exampleProvince} from '../../support/example.ts'
import {correctionRoutesByTable} from '../../support/history/correctable.ts'
import {allRoutes} from '../../support/pages/all-routes.ts'
import {signedInClient} from '../../support/people.ts'
import {disablePermissionReplay} from '../../support/permissions/replay.ts'
import {createRouteMatcher} from '../compare/routes.ts'
import {createStoryRandom} from '../simulation/dice.ts'
import {checkAccess, checkCopies, checkInvariants} from './checks.ts'
import {uploadOfficials} from './reimport.ts'
import {submitWithChanges} from './retype.ts'
import {type OpenedPage, Visitor} from './visitor.ts'

/** Those who keep most records act most often. The administrator, whose forms reach other systems, does not act. */
const keepers = ['chief-auditor', 'hr-head', 'secretary', 'centre-head', 'control-secretary']
const accountNames = demoPeople.map(({account}) => account).filter((account) => account !== 'admin')
const actors = [...accountNames, ...keepers.flatMap((account) => Array<string>(5).fill(account))]

const nightlyJobs = ['personnel.take-effect', 'personnel.apply-orders', 'committee.follow-seats', 'integrity.guard']
const stepsPerNight = 100
const importShare = 0.03

const withBraces = (path: string) => path.replace(/:(\w+)/g, '{$1}')
const corrections = new Set(
  Object.values(correctionRoutesByTable).flatMap((way) => (Array.isArray(way) ? way.map(withBraces) : [])),
)

type Fault = {step: number; fault: string; after: string}

export async function playCorrections(
  t: {teardown(close: () => Promise<void>): unknown},
  seed: number,
  stepCount: number,
) {
  const deps = await createSeededTestDeps(t, exampleProvince)
  disablePermissionReplay(deps)
  const random = createStoryRandom(seed, 'corrections')
  const today = deps.clock.today()
  const nobody = await serve(t as ExecutionContext, deps)
  const declared = await allRoutes(deps)
  const routeOf = createRouteMatcher([...new Set(declared.map(({path}) => withBraces(path)))])
  const formRoutes = new Set(declared.flatMap(({form}) => (form?.path ? withBraces(form.path) : [])))
  const routes = {
    routeOf,
    hasForm: (it: string) => formRoutes.has(it),
    weightOf: (it: string) => (corrections.has(it) ? 3 : 1),
  }

  const faults: Fault[] = []
  const steps: string[] = []
  const accepted = new Map<string, number>()
  const picked = new Map<string, number>()
  const report = (fault: string) => {
    if (!faults.some((each) => each.fault === fault))
      faults.push({step: steps.length, fault, after: steps.at(-1) ?? ''})
  }
  const checks = [checkInvariants(deps), checkCopies(deps), checkAccess(deps, accountNames)]
  const runChecks = async (path: string) => {
    for (const check of checks) for (const fault of await check(path)) report(fault)
  }

  const people = new Map<string, Promise<{visitor: Visitor; client: typeof nobody}>>()
  const signIn = (name: string) =>
    people.getOrInsertComputed(name, async () => {
      const client = await signedInClient(deps, nobody, name)
      const visitor = new Visitor({name, origin: nobody.url, cookie: client.cookie ?? ''}, routes, report)
      await visitor.explore(random, keepers.includes(name) ? 25 : 5)
      return {visitor, client}
    })

  /** Submits a form of the page, and returns the page that follows if it was accepted. */
  async function submit(visitor: Visitor, {html, forms}: OpenedPage, changes: number) {
    if (forms.length === 0) return undefined
    const form = random.pick(forms)
    const route = routeOf(form.action)
    const {status, location, message, typed} = await submitWithChanges(
      visitor.user,
      {random, today, html, form},
      changes,
    )
    steps.push(`${visitor.user.name} ${form.action} ${typed}: ${status} ${message}`)
    if (status >= 500) report(`POST ${route} answers ${status}`)
    if (status >= 400) return undefined
    accepted.set(route, (accepted.get(route) ?? 0) + 1)
    await runChecks(form.action)
    const next = location?.startsWith('/') ? await visitor.open(location.replace(/#.*/, '')) : undefined
    if (next && [403, 404].includes(next.status)) report(`POST ${route} leads to a page that answers ${next.status}`)
    return next
  }

  async function importAgain() {
    const {visitor, client} = await signIn('hr-head')
    const path = await uploadOfficials(client, random)
    // An earlier step may have handed the role over.
    if (!path) return
    await runJobs(deps)
    const page = await visitor.open(path)
    await submit(visitor, {...page, forms: page.forms.filter(({action}) => action.endsWith('/application'))}, 0)
    await finishJobs()
  }

  async function finishJobs() {
    await runJobs(deps)
    const jobs = await deps.db.selectFrom('job').selectAll().where('accountId', 'is', null).execute()
    for (const {kind, state, attempts} of jobs)
      if (state === 'failed' || (state === 'waiting' && attempts > 0)) report(`the job ${kind} fails`)
    await runChecks('')
  }

  await runChecks('')
  for (let night = 1; steps.length < stepCount;) {
    if (random.chance(importShare)) await importAgain()
    const {visitor} = await signIn(random.pick(actors))
    await visitor.explore(random, 3)
    const page = await visitor.openSomeForm(random, picked)
    if (page) await submit(visitor, page, random.between(0, 2))
    if (steps.length < night * stepsPerNight && steps.length < stepCount) continue
    night++
    for (const kind of nightlyJobs) await scheduleJob(deps.db, {kind})
    await finishJobs()
  }
  return {faults, steps, accepted}
}
