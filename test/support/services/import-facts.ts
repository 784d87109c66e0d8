// Test expectations for every spreadsheet import. `titles` gives table titles that do and do not match the year, period
// or agency being imported. `exports` gives Mukda's own exports that the import can read. Either property may instead
// be a string that explains why the test does not apply.

type Facts = {
  /**
   * Table titles to test. `own` names the year, period or agency that the sample is uploaded for. Each of `others`
   * names a different one.
   */
  titles: {own: string; others: string[]} | string
  /**
   * Maps the URL of each exported file to the fields that the import should recognise from that file's column headings,
   * or to `all`. In a URL, `:form` stands for the path of the upload form.
   */
  exports: Record<string, string> | string
}

const year = (own: number) => ({own: `ประจำปีงบประมาณ พ.ศ. ${own}`, others: [`ประจำปีงบประมาณ พ.ศ. ${own - 1}`]})
const agency = {own: 'สำนักงานคลังจังหวัดมุกดาหาร', others: ['สำนักงานสาธารณสุขจังหวัดมุกดาหาร']}
const audited = {own: `${agency.own} ปีงบประมาณ 2569`, others: [...agency.others, 'ปีงบประมาณ 2566']}
const firstHalf = {own: 'รอบที่ 1 (1 ต.ค. 2569 - 31 มี.ค. 2570)', others: ['เมษายน - กันยายน 2570', 'ครั้งที่ 1/2569']}
const ofRows = 'Each row gives its own agency or date.'
const example = {':form/example.xlsx': 'all'}

export const importTestExpectations: Record<string, Facts> = {
  officials: {titles: ofRows, exports: 'Its export and its example take their headings from its columns.'},
  comparison: {
    titles: ofRows,
    exports: {
      '/personnel/officials/workbook/export.xlsx':
        'nationalId title firstName surname birthDate enteredOn personnelType positionNumber positionTitle positionType positionLevel unit group salary positionSince education status',
    },
  },
  positions: {
    titles: ofRows,
    exports: {
      ...example,
      '/personnel/positions/export.xlsx':
        'kind number title positionType levelLow levelHigh unitId ministry department administration registerKeeper payer',
    },
  },
  units: {titles: ofRows, exports: {':form/example.csv': 'all'}},
  annex: {titles: ofRows, exports: example},
  contracts: {
    titles: ofRows,
    exports: {...example, '/personnel/officials/contracts/export.xlsx': 'name contractNumber validFrom validTo'},
  },
  decorations: {titles: ofRows, exports: example},
  'leave-totals': {
    titles: {...firstHalf, others: [...firstHalf.others, ...agency.others, 'ประจำเดือนมีนาคม 2570']},
    exports: example,
  },
  'plan-items': {titles: year(2570), exports: example},
  universe: {
    titles: year(2571),
    exports: {
      ...example,
      '/audit/universe/export.xlsx':
        'agencyId kind name budgetSource budget disbursed contract lastAuditedOn openFindings detail followed',
    },
  },
  'earlier-findings': {
    titles: ofRows,
    exports: {
      ...example,
      '/audit/findings/export.xlsx':
        'agencyId title sourceLetter severity issuedOn respondedOn dueOn followedOn toReturn conditionFound recommendation category',
    },
  },
  ledger: {titles: audited, exports: 'Ledgers come from the agencies.'},
  population: {titles: audited, exports: 'The sender names its one column.'},
  ticks: {titles: 'A code in each row names its sample.', exports: 'Its sample is made of the exported sheet.'},
  'committee-members': {titles: 'A committee has no period, and members of many agencies.', exports: example},
  'committee-resolutions': {titles: ofRows, exports: example},
  outside: {
    titles: ofRows,
    exports: {
      '/damrongtham/outside/export.xlsx': 'ours reference receivedOn channel nature topic title subdistrict district',
    },
  },
  'open-matters': {titles: ofRows, exports: example},
  agreement: {
    titles: {own: `${agency.own} ${year(2570).own}`, others: [...year(2570).others, ...agency.others]},
    exports: {':form/template.xlsx': 'all'},
  },
  'appraisal-scores': {titles: firstHalf, exports: {...example, '/appraisal/scores/export.xlsx': 'name score'}},
  'salary-scores': {titles: firstHalf, exports: {...example, '/appraisal/scores/export.xlsx': 'name score'}},
  'duty-list': {titles: year(2570), exports: example},
}
