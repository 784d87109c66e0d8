// The demo's four guided tours. Each tour step links to a demo record, or to a list if that record no longer exists,
// and scrolls to the part that it describes. Add new steps at the end of a tour, because a step's number is part of its
// URL.
import type {Deps, Module} from '#core'
import {notFound} from '#lib'
import {type PageRouteRegistrar, setTourStep, type Tour} from '#web'

type Query = {executeTakeFirst(): Promise<{id: string} | undefined>}

const recordPathOrList =
  (list: string, query: (deps: Deps) => Query, suffix = '') =>
  async (deps: Deps) => {
    const found = await query(deps).executeTakeFirst()
    return found ? `${list}/${found.id}${suffix}` : list
  }

const reportToSign = ({db}: Deps) =>
  db.selectFrom('decision').select('id').where('matter', '=', 'engagement-report').where('state', '=', 'open')

const latestPlan = ({db}: Deps) => db.selectFrom('annualAuditPlan').select('id').orderBy('id', 'desc')

const inFieldwork = ({db}: Deps) => db.selectFrom('engagement').select('id').where('state', '=', 'fieldwork')

const followedFinding = ({db}: Deps) =>
  db.selectFrom('finding').select('id').where('closedOn', 'is', null).orderBy('lastFollowedUpOn', 'desc')

const comingAssessment = ({db}: Deps) =>
  db.selectFrom('qualityAssessment').select('id').where('state', '=', 'preparing')

const lateProbation = ({db}: Deps) =>
  db
    .selectFrom('ruleResult')
    .where('ruleId', '=', 'civil-service/probation-evaluated')
    .where('outcome', '=', 'breached')

const proposedOrder = ({db}: Deps) => db.selectFrom('personnelOrder').select('id').where('state', '=', 'proposed')

async function docketPath({db}: Deps) {
  const found = await db.selectFrom('docket').select('id').where('state', '=', 'investigating').executeTakeFirst()
  return found ? `/integrity/dockets/${found.id}` : '/integrity/complaints'
}

const subCommission = ({db}: Deps) => db.selectFrom('committee').select('id').where('kind', '=', 'ocsc-subcommittee')

const calledMeeting = ({db}: Deps) => db.selectFrom('meeting').select('id').where('state', '=', 'called')

const tiedMeeting = ({db}: Deps) =>
  db.selectFrom('resolution').select('meetingId as id').where('casting', 'is not', null)

async function tiedItemPath(deps: Deps) {
  const found = await tiedMeeting(deps).select('itemId').executeTakeFirst()
  return found ? `/meetings/${found.id}/items/${found.itemId}#resolution` : '/meetings'
}

const demoTours: Tour[] = [
  {
    account: 'governor',
    steps: [
      {name: 'today', path: () => '/'},
      {name: 'overview', path: () => '/overview'},
      {name: 'sign', path: recordPathOrList('/decisions', reportToSign)},
      {name: 'findings', path: () => '/audit/findings'},
      {name: 'checks', path: () => '/compliance#breaches'},
      {name: 'centre', path: () => '/damrongtham'},
      {name: 'agreements', path: () => '/agreements'},
    ],
  },
  {
    account: 'chief-auditor',
    steps: [
      {name: 'plan', path: recordPathOrList('/audit/plans', latestPlan)},
      {name: 'schedule', path: () => '/audit/schedule'},
      {name: 'engagement', path: recordPathOrList('/audit/engagements', inFieldwork)},
      {name: 'papers', path: recordPathOrList('/audit/engagements', inFieldwork, '/papers')},
      {name: 'finding', path: recordPathOrList('/audit/findings', followedFinding)},
      {name: 'followUp', path: () => '/audit/findings'},
      {name: 'readiness', path: () => '/audit/quality'},
      {name: 'assessment', path: recordPathOrList('/audit/quality/assessments', comingAssessment)},
    ],
  },
  {
    account: 'hr-head',
    steps: [
      {name: 'today', path: () => '/#overdue'},
      {name: 'result', path: recordPathOrList('/compliance/results', (deps) => lateProbation(deps).select('id'))},
      {
        name: 'file',
        path: recordPathOrList('/personnel/officials', (deps) => lateProbation(deps).select('subjectId as id')),
      },
      {name: 'order', path: recordPathOrList('/personnel/orders', proposedOrder)},
      {name: 'docket', path: docketPath},
      {name: 'retirements', path: () => '/personnel/officials/retirements'},
    ],
  },
  {
    account: 'member',
    steps: [
      {name: 'today', path: () => '/'},
      {name: 'committee', path: recordPathOrList('/committees', subCommission, '#seats')},
      {name: 'agenda', path: recordPathOrList('/meetings', calledMeeting, '#reply')},
      {name: 'vote', path: tiedItemPath},
      {name: 'minutes', path: recordPathOrList('/meetings', tiedMeeting, '/minutes')},
      {name: 'resolutions', path: () => '/resolutions'},
    ],
  },
]

const routes: PageRouteRegistrar = (router, deps) => {
  if (!deps.config.demo) return
  router.get('/demo/tours/end', (ctx) => {
    setTourStep(ctx, null)
    ctx.redirect('/')
  })
  router.get('/demo/tours/:account/:step', async (ctx) => {
    const tour = demoTours.find(({account}) => account === ctx.params.account)
    const step = Number(ctx.params.step)
    const found = tour?.steps[step - 1]
    if (!tour || !found) throw notFound()
    setTourStep(ctx, {account: tour.account, step})
    ctx.redirect(await found.path(deps))
  })
}

export const tours: Module = {name: 'tours', tours: demoTours, pages: {under: ['demo'], read: async () => routes}}
