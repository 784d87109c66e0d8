// Turns the results of a round into the annex of an order on pay rises.

export {salaryAnnexRoutes} from './salary-annex.routes.ts'
