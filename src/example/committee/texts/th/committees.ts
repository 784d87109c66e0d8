export const committees = {
  mandates: {
    civilServiceAct: 'พระราชบัญญัติระเบียบข้าราชการพลเรือน พ.ศ. 2551',
    administrationAct: 'พระราชบัญญัติระเบียบบริหารราชการแผ่นดิน พ.ศ. 2534',
    provincialOrder: 'คำสั่งจังหวัดมุกดาหาร',
  },
  assignedDeputy: 'รองผู้ว่าราชการจังหวัดที่ได้รับมอบหมาย',
  leavingReason: 'ย้ายไปดำรงตำแหน่งที่จังหวัดอื่น',
  subCommission: {
    retiredOfficial: {
      name: 'นางมาลี ศรีมุกดา',
      post: 'ข้าราชการบำนาญ',
    },
    lawyer: {
      name: 'นายธรรมรงค์ พันธุ์ดี',
      post: 'ทนายความ',
    },
    lecturer: {
      name: 'ผู้ช่วยศาสตราจารย์วรรณา แก้วโขง',
      post: 'อาจารย์มหาวิทยาลัย',
    },
  },
  governance: {
    chair: 'นายปกรณ์ ตรวจการ',
    districtRepresentative: (district: string) => `ผู้แทนอำเภอ${district}`,
    districts: {
      mueang: 'เมืองมุกดาหาร',
      nikhomKhamSoi: 'นิคมคำสร้อย',
      donTan: 'ดอนตาล',
      dongLuang: 'ดงหลวง',
      khamchaI: 'คำชะอี',
      wanYai: 'หว้านใหญ่',
      nongSung: 'หนองสูง',
    },
    citizens: {
      nikhomKhamSoi: 'นายบุญมี ทองคำ',
      donTan: 'นางสายใจ ริมโขง',
      dongLuang: 'นายคำพันธ์ ภูผา',
      khamchaI: 'นางทองใบ นาคำ',
      wanYai: 'นายสุวรรณ หาดทราย',
      nongSung: 'นางอรุณี ผ้าทอ',
    },
    provincialCouncil: {
      name: 'นายสมพงษ์ สภาดี',
      post: 'สมาชิกสภาองค์การบริหารส่วนจังหวัด',
    },
    townCouncil: {
      name: 'นางจันทรา เทศบาล',
      post: 'สมาชิกสภาเทศบาลเมืองมุกดาหาร',
    },
    subdistrictCouncil: {
      name: 'นายวีระ บ้านนา',
      post: 'สมาชิกสภาองค์การบริหารส่วนตำบล',
    },
    commerce: {
      name: 'นายพาณิชย์ ค้าขาย',
      post: 'ผู้แทนหอการค้าจังหวัด',
    },
    industry: {
      name: 'นางอุตสาห์ ผลิตผล',
      post: 'ผู้แทนสภาอุตสาหกรรมจังหวัด',
    },
    tourism: {
      name: 'นายท่องเที่ยว ริมน้ำ',
      post: 'ผู้แทนสมาคมธุรกิจท่องเที่ยว',
    },
  },
  ethics: {
    chair: {
      name: 'นายสุจริต ตั้งมั่น',
      post: 'อดีตรองผู้ว่าราชการจังหวัด',
    },
    provincialExecutive: {
      name: 'นายบุญเลิศ ริมโขง',
      post: 'นายกองค์การบริหารส่วนจังหวัด',
    },
    mayor: {
      name: 'นางพรทิพย์ เมืองมุก',
      post: 'นายกเทศมนตรี',
    },
    subdistrictExecutive: {
      name: 'นายคำพา ดงบัง',
      post: 'นายกองค์การบริหารส่วนตำบล',
    },
    provincialClerk: {
      name: 'นางสาวจิราพร ภูผา',
      post: 'ปลัดองค์การบริหารส่วนจังหวัด',
    },
    municipalClerk: {
      name: 'นายเกษม หอแก้ว',
      post: 'ปลัดเทศบาล',
    },
    subdistrictClerk: {
      name: 'นายอุทัย นาคำ',
      post: 'ปลัดองค์การบริหารส่วนตำบล',
    },
    expert: {
      name: 'นางเที่ยงธรรม ใจซื่อ',
      post: 'ผู้ทรงคุณวุฒิภายนอก',
    },
    secretary: {
      name: 'นายวิเชียร ท้องทุ่ง',
      post: 'ท้องถิ่นจังหวัด',
    },
  },
}
