export const compliance = {
  retirementInstruction: 'ตรวจสอบกับ ก.พ.7 แล้วแก้ไขวันพ้นจากราชการ',
  lateProbation: {
    explanation: 'ประธานกรรมการประเมินย้ายไปจังหวัดอื่น อยู่ระหว่างแต่งตั้งคณะกรรมการชุดใหม่',
    evidence: 'คำสั่งย้ายประธานกรรมการประเมิน',
  },
  ownRuleInstrument: 'เป้าหมายของหน่วยตรวจสอบภายในจังหวัด',
}
