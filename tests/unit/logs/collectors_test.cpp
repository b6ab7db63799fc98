// Exports of log collectors and services: each must give the line, its time and its source.

#include "lines.h"
#include "support/test.h"

using namespace raftarium;  // NOLINT(google-build-using-namespace)

TEST_CASE("exports of log services give the line and its source") {
  struct Export {
    const char* service;
    std::string text;  // LINE stands for the log line
    const char* source = "etcd-1";
  };
  const Export exports[] = {
      {"CloudWatch",
       R"({"events": [{"logStreamName": "etcd-1", "timestamp": 1772359200300, "message": "LINE"}]})"},
      {"CloudWatch subscription",
       R"({"logStream":"etcd-1","logEvents":[{"id":"1","timestamp":1772359200300,"message":"LINE"}]})"},
      {"Insights", R"({"results":[[{"field":"@logStream","value":"etcd-1"},)"
                   R"({"field":"@message","value":"LINE"}]],"status":"Complete"})"},
      {"Insights console",
       R"([{"@timestamp":"2026-03-01 10:00:00.300","@logStream":"etcd-1","@message":"LINE"}])"},
      {"Azure",
       R"([{"LogMessage":"LINE","PodName":"etcd-1","Computer":"vm","TimeGenerated":"2026-03-01T10:00:00.3Z"}])"},
      {"Azure API", R"({"tables":[{"name":"PrimaryResult","columns":[{"name":"PodName","type":"string"},)"
                    R"({"name":"LogMessage","type":"dynamic"}],"rows":[["etcd-1","LINE"]]}]})"},
      {"Azure CSV",
       "\"TimeGenerated [UTC]\",PodName,LogMessage\n\"3/1/2026, 10:00:00.300 AM\",etcd-1,\"LINE\"\n"},
      {"Google",
       R"({"entries":[{"textPayload":"LINE","resource":{"labels":{"container_name":"etcd","pod_name":"etcd-1"}}}]})"},
      {"Google, parsed",
       R"({"jsonPayload":{"caller":"raft.go:1","message":"aa11 became leader at term 5",)"
       R"("ts":"2026-03-01T10:00:00.250Z"},"labels":{"compute.googleapis.com/resource_name":"etcd-1"}})"},
      {"Google CSV",
       "jsonPayload.caller,jsonPayload.msg,resource.labels.pod_name,timestamp\n"
       "raft.go:1,aa11 became leader at term 5,etcd-1,2026-03-01T10:00:00.250Z\n"},
      {"Datadog",
       R"({"data":[{"attributes":{"host":"vm","tags":["env:a","pod_name:etcd-1"],"message":"LINE"}}]})",
       "etcd-1"},
      {"Datadog CSV", "Date,Host,Service,Content\n2026-03-01T10:00:00.300Z,etcd-1,etcd,\"LINE\"\n"},
      {"Elastic",
       R"({"hits":{"hits":[{"_source":{"host":{"name":"vm"},"container":{"name":"db"},"message":"LINE"}}]}})",
       "vm/db"},
      {"Splunk",
       R"({"preview":false,"result":{"_raw":"LINE","_time":"2026-03-01T10:00:00.300+00:00","host":"etcd-1"}})"},
      {"Splunk rows", R"({"fields":["host","_raw"],"rows":[["etcd-1","LINE"]]})"},
      {"Loki",
       R"({"data":{"result":[{"stream":{"pod":"etcd-1"},"values":[["1772359200300000000","LINE"]]}]}})"},
      {"OpenTelemetry",
       R"({"resourceLogs":[{"resource":{"attributes":[{"key":"k8s.pod.name","value":{"stringValue":"etcd-1"}}]},)"
       R"("scopeLogs":[{"logRecords":[{"timeUnixNano":"1772359200300000000","body":{"stringValue":"LINE"}}]}]}]})"},
      {"Fluent Bit file",
       R"(kube.etcd: [1772359200.300, {"log":"LINE","kubernetes":{"pod_name":"etcd-1"}}])"},
      {"Fluent Bit stdout", R"([0] kube.etcd: [[1772359200.300, {}], {"log"=>"LINE", "stream"=>"stderr"}])",
       ""}};
  for (const Export& one : exports) {
    CAPTURE(std::string(one.service));
    std::string text = one.text;
    if (const std::size_t at = text.find("LINE"); at != std::string::npos)
      text.replace(at, 4, "2026-03-01 10:00:00.250113 I | raft: aa11 became leader at term 5");
    const logs::Collection found = logs::read_texts({{"export", text}});
    EXPECT(found.events.size() == 1);
    if (found.events.empty()) continue;
    EXPECT(words(found, found.events[0]) == "leader self=aa11 term=5");
    EXPECT(logs::date_and_time(found.events[0].time_us) == "2026-03-01 10:00:00.250");
    EXPECT(found.names.text(found.processes[0].label) == one.source);
  }
}
