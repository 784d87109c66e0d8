// The demo's four tours. Each step looks up its record when it is opened, and leads to a list if that record is gone.
import type {Deps, Module} from '#core'
import {notFound} from '#lib'
import {type DefinePages, setTourStep, type Tour} from '#web'

type Query = {executeTakeFirst(): Promise<{id: string} | undefined>}

const recordIn =
  (list: string, query: (deps: Deps) => Query, tab = '') =>
  async (deps: Deps) => {
    const found = await query(deps).executeTakeFirst()
    return found ? `${list}/${found.id}${tab}` : list
  }

const reportToSign = ({db}: Deps) =>
  db.selectFrom('decision').select('id').where('matter', '=', 'engagement-report').where('state', '=', 'open')

const latestPlan = ({db}: Deps) => db.selectFrom('annualAuditPlan').select('id').orderBy('id', 'desc')

const inFieldwork = ({db}: Deps) => db.selectFrom('engagement').select('id').where('state', '=', 'fieldwork')

const followedFinding = ({db}: Deps) =>
  db.selectFrom('finding').select('id').where('closedOn', 'is', null).orderBy('lastFollowedUpOn', 'desc')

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

const all: Tour[] = [
  {
    account: 'governor',
    steps: [
      {name: 'today', path: () => '/'},
      {name: 'overview', path: () => '/overview'},
      {name: 'sign', path: recordIn('/decisions', reportToSign)},
      {name: 'findings', path: () => '/audit/findings'},
      {name: 'checks', path: () => '/compliance'},
      {name: 'centre', path: () => '/damrongtham'},
    ],
  },
  {
    account: 'chief-auditor',
    steps: [
      {name: 'plan', path: recordIn('/audit/plans', latestPlan)},
      {name: 'schedule', path: () => '/audit/schedule'},
      {name: 'engagement', path: recordIn('/audit/engagements', inFieldwork)},
      {name: 'papers', path: recordIn('/audit/engagements', inFieldwork, '/papers')},
      {name: 'finding', path: recordIn('/audit/findings', followedFinding)},
      {name: 'followUp', path: () => '/audit/findings'},
    ],
  },
  {
    account: 'hr-head',
    steps: [
      {name: 'today', path: () => '/'},
      {name: 'result', path: recordIn('/compliance/results', (deps) => lateProbation(deps).select('id'))},
      {name: 'file', path: recordIn('/personnel/officials', (deps) => lateProbation(deps).select('subjectId as id'))},
      {name: 'order', path: recordIn('/personnel/orders', proposedOrder)},
      {name: 'docket', path: docketPath},
      {name: 'retirements', path: () => '/personnel/officials/retirements'},
    ],
  },
  {
    account: 'member',
    steps: [
      {name: 'today', path: () => '/'},
      {name: 'committee', path: recordIn('/committees', subCommission)},
      {name: 'agenda', path: recordIn('/meetings', calledMeeting)},
      {name: 'vote', path: recordIn('/meetings', tiedMeeting)},
      {name: 'minutes', path: recordIn('/meetings', tiedMeeting, '/minutes')},
      {name: 'resolutions', path: () => '/resolutions'},
    ],
  },
]

const routes: DefinePages = (router, deps) => {
  if (!deps.config.demo) return
  router.get('/demo/tours/end', (ctx) => {
    setTourStep(ctx, null)
    ctx.redirect('/')
  })
  router.get('/demo/tours/:account/:step', async (ctx) => {
    const tour = all.find(({account}) => account === ctx.params.account)
    const step = Number(ctx.params.step)
    const found = tour?.steps[step - 1]
    if (!tour || !found) throw notFound()
    setTourStep(ctx, {account: tour.account, step})
    ctx.redirect(await found.path(deps))
  })
}

export const tours: Module = {name: 'tours', tours: all, pages: {under: ['demo'], read: async () => routes}}
