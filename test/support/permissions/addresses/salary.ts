import type {RouteAccess, TestAccountName} from '../addresses.ts'

const keeps: TestAccountName[] = ['hr-head', 'hr-officer']
const reads: TestAccountName[] = [...keeps, 'governor']
const rounds = '/personnel/salary-rounds'

const forms = (...paths: string[]) =>
  Object.fromEntries(paths.flatMap((path) => ['GET', 'POST'].map((method) => [`${method} ${rounds}${path}`, keeps])))

/** Returns who may open each route of salary rounds. `officials` are the accounts linked to a personnel file. */
export const buildSalaryRouteAccess = (officials: TestAccountName[]): Record<string, RouteAccess> => ({
  [`GET ${rounds}`]: reads,
  [`GET ${rounds}/results`]: reads,
  [`GET ${rounds}/results/export.xlsx`]: keeps,
  [`GET ${rounds}/tables`]: keeps,
  [`GET ${rounds}/:id`]: [...reads, 'member'],
  [`GET ${rounds}/:id/pools/:pool`]: [...reads, 'member'],
  [`POST ${rounds}/:id/pools/:pool`]: keeps,
  [`GET ${rounds}/:id/dpis.xlsx`]: keeps,
  [`GET ${rounds}/:id/payer.xlsx`]: keeps,
  [`GET ${rounds}/:id/letters/print`]: keeps,
  [`GET ${rounds}/:id/letters/parts`]: keeps,
  [`POST ${rounds}/:id/letters/parts`]: keeps,
  [`GET ${rounds}/:id/publication/print`]: [...reads, ...officials],
  [`GET ${rounds}/results/:id`]: [...reads, ...officials],
  [`GET ${rounds}/results/:id/print`]: [...reads, ...officials],
  ...forms('/new', '/tables/new', '/tables/:id', '/results/:id/answers', '/results/:id/amendment'),
  ...forms('/:id/conditions', '/:id/changes', '/:id/proposal', '/:id/screening', '/:id/removal', '/:id/orders'),
  ...forms('/amendments', '/:id/reopening', '/:id/publication', '/:id/letters', '/:id/payer', '/:id/scores'),
  ...forms('/:id/notification'),
  [`GET ${rounds}/:id/scores/example.xlsx`]: keeps,
})
