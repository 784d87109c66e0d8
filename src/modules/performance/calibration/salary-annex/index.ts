export {salaryAnnexRoutes} from './salary-annex.routes.ts'
