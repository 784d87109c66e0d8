import {createFirstRecordPathResolver, type ScreenshotSpecsByName} from '../picture.ts'

const engagement = (state: 'planned' | 'notified' | 'fieldwork' | 'response', below = '') =>
  createFirstRecordPathResolver(`/audit/engagements/:id${below}`, ({db}) =>
    db.selectFrom('engagement').select('id').where('state', '=', state).where('kind', '<>', 'consulting'),
  )

const ledger =
  (below: string): ScreenshotSpecsByName[string]['path'] =>
  async ({db}) => {
    const {id, engagementId} = await db.selectFrom('ledger').select(['id', 'engagementId']).executeTakeFirstOrThrow()
    return `/audit/engagements/${engagementId}/ledgers/${id}${below}`
  }

const externalAssessment = createFirstRecordPathResolver('/audit/quality/assessments/:id', ({db}) =>
  db.selectFrom('qualityAssessment').select('id').where('state', '=', 'preparing'),
)

export const pictures: ScreenshotSpecsByName = {
  unit: {as: 'chief-auditor', path: '/audit/auditors', mark: 'a[href$="/confirmation"]'},
  risk: {as: 'chief-auditor', path: '/audit/risk', mark: 'a[href^="/audit/risk/grid"]'},
  plan: {as: 'chief-auditor', path: '/audit/plans', mark: '.page-actions'},
  schedule: {as: 'chief-auditor', path: '/audit/schedule', mark: '.page-actions'},
  engagement: {as: 'chief-auditor', path: engagement('planned'), mark: '.page-actions'},
  programme: {as: 'chief-auditor', path: engagement('notified', '/programme'), mark: '.page-actions'},
  'working-paper': {as: 'auditor', path: engagement('fieldwork', '/papers'), mark: '.page-actions'},
  ledger: {as: 'auditor', path: ledger('/tests'), mark: '.page-actions'},
  sample: {as: 'auditor', path: ledger('/samples/new')},
  finding: {as: 'auditor', path: engagement('fieldwork', '/findings/new')},
  report: {as: 'chief-auditor', path: engagement('response', '/reporting')},
  agencies: {
    as: 'chief-auditor',
    path: createFirstRecordPathResolver('/audit/engagements/:id', ({db}) =>
      db
        .selectFrom('engagement')
        .select('id')
        .where('id', 'in', db.selectFrom('engagementAgency').select('engagementId').where('position', '>', 0)),
    ),
    mark: '#agencies',
  },
  'follow-up': {
    as: 'chief-auditor',
    path: createFirstRecordPathResolver('/audit/findings/:id', ({db}) =>
      db.selectFrom('finding').select('id').where('state', '=', 'in-progress'),
    ),
    mark: ':has(> a[href$="/follow-ups"])',
  },
  round: {
    as: 'chief-auditor',
    path: createFirstRecordPathResolver('/audit/findings/rounds/:id', ({db}) =>
      db.selectFrom('followUpRound').select('id'),
    ),
    mark: '.page-actions',
  },
  'annual-report': {as: 'chief-auditor', path: '/audit/annual-reports', mark: '.page-actions'},
  'from-paper': {as: 'chief-auditor', path: engagement('planned', '/from-paper')},
  retroactive: {as: 'chief-auditor', path: '/recorded-later'},
  'self-assessment': {as: 'chief-auditor', path: '/audit/quality/assessments', mark: 'a[href$="/assessments/new"]'},
  'external-assessment': {as: 'chief-auditor', path: externalAssessment, mark: '.page-actions'},
  assessor: {as: 'assessor', path: externalAssessment, mark: 'a[href$="/sample"]'},
}
