using System.Net;
using System.Text;
using Tomada.Primitives;

namespace Tomada.Ocpp;

/// <summary>The page that a QR code at a charger opens: one field and one button.</summary>
internal static class PlugPageText
{
    private const string Page = """
        <!doctype html>
        <html lang="{lang}"><meta charset="utf-8">
        <meta name="viewport" content="width=device-width,initial-scale=1">
        <title>{title}</title>
        <style>
          body{font:18px/1.5 system-ui,sans-serif;max-width:26em;margin:2em auto;padding:0 1em}
          input,button{font:inherit;width:100%;box-sizing:border-box;padding:.7em;margin:.4em 0}
          input{letter-spacing:.1em;text-transform:uppercase}
        </style>
        <h1>{title}</h1>
        <form><label for="code">{ask}</label>
        <input id="code" autocomplete="off" autocapitalize="characters" spellcheck="false"
          maxlength="29" required>
        <button>{start}</button></form><p id="answer" role="status"></p>
        <script>
          const form = document.querySelector("form"), said = document.querySelector("#answer");
          const words = {words};
          form.addEventListener("submit", async event => {
            event.preventDefault();
            said.textContent = "…";
            try {
              const code = document.querySelector("#code").value;
              const response = await fetch(location.pathname, {
                method: "POST", body: JSON.stringify({ code }),
              });
              const answer = await response.json();
              said.textContent = words[answer.state] ?? answer.why;
            } catch {
              said.textContent = words.UNREACHABLE;
            }
          });
        </script></html>
        """;

    /// <summary>In Portuguese for who prefers it, else in English.</summary>
    public static string For(string? languages, EvseId evse)
    {
        Language t = languages?.StartsWith("pt", StringComparison.OrdinalIgnoreCase) == true
            ? Language.Portuguese
            : Language.English;
        string title = t["Charger ", "Carregador "] + WebUtility.HtmlEncode(evse.ToString());
        string words = t[
            """{"UNREACHABLE":"The charger does not answer. Try again."}""",
            """
            {"STARTED":"A recarga começou.",
             "PLUG_IN":"Conecte o cabo. A recarga começa sozinha.",
             "WAITS":"Conecte o cabo. A recarga começa sozinha no horário da sua reserva.",
             "UNREACHABLE":"O carregador não responde. Tente de novo."}
            """];
        return new StringBuilder(Page).Replace("{lang}", t.Code).Replace("{title}", title)
            .Replace("{ask}", t["The code of your reservation", "Código da sua reserva"])
            .Replace("{start}", t["Charge", "Carregar"])
            .Replace("{words}", words).ToString();
    }
}
