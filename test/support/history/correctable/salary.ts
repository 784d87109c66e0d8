import type {TableCorrectionMethod} from './corrected-by.ts'

const rounds = '/personnel/salary-rounds'

export const salaryCorrections: Record<string, TableCorrectionMethod> = {
  salary_table: [`${rounds}/tables/:id`],
  salary_round: [`${rounds}/:id/conditions`, `${rounds}/:id/reopening`, `${rounds}/:id/removal`],
  salary_pool: [`${rounds}/:id/pools/:pool`],
  salary_line: [`${rounds}/results/:id/answers`, `${rounds}/results/:id/amendment`],
}
